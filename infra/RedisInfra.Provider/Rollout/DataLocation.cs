using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Rollout;

/// <summary>Compares where a running server has its files with where its next pod looks for them. Pure.</summary>
internal static class DataLocation
{
    /// <summary>The options of a server's command line that override the place of its files in redis.conf.</summary>
    private static readonly string[] s_fileOptions = ["--dir", "--dbfilename", "--appenddirname", "--appendfilename"];

    /// <summary>Whether a restart takes a server away from files that a change by hand has given it.</summary>
    /// <param name="pod">A pod that restarts.</param>
    /// <param name="declared">The declared pod template.</param>
    /// <param name="last">The template of the last update; the declared template if that isn't known.</param>
    /// <param name="workload">The pod's workload; null if it was deleted.</param>
    public static bool IsReverted(V1Pod pod, DeclaredPod declared, DeclaredPod last, JsonObject? workload)
    {
        // A pod that is as it was last declared only moves by a declared change of storage, which has its own checks.
        if (!Differs(declared.TypedSpec, pod) || !Differs(last.TypedSpec, pod))
            return false;
        if (workload is null || !TemplateEdits.IsUntouched(last, workload))
            return true;

        // What a transformation or a webhook has changed in the workload, it changes again for the next pod.
        var applied = workload["spec"]?["template"]?["spec"]?.As<V1PodSpec>();
        return applied is null || Differs(applied, pod);
    }

    /// <summary>Whether the pod's server has its data in another PVC, folder or file than a template says.</summary>
    public static bool Differs(V1PodSpec template, V1Pod pod) =>
        !Describe(template, pod.Name()).SequenceEqual(Describe(pod.Spec, pod.Name()));

    private static IEnumerable<string> Describe(V1PodSpec spec, string pod)
    {
        if (PodResources.ServerOf(spec) is not { } server)
            return [];
        return Folders(spec, server, pod).Concat(FileOptions(server));
    }

    /// <summary>The PVC and the path within it, for each data volume that the server's container mounts.</summary>
    private static IEnumerable<string> Folders(V1PodSpec spec, V1Container server, string pod)
    {
        var mounts = server.VolumeMounts ?? [];
        foreach (var mount in mounts.Where(mount => mount.MountPath is "/data" or "/log").OrderBy(mount => mount.Name))
        {
            // A template doesn't list the volumes that its StatefulSet adds, whose PVCs are named after the pod.
            var volume = spec.Volumes?.FirstOrDefault(volume => volume.Name == mount.Name);
            var pvc = volume is null ? $"{mount.Name}-{pod}" : volume.PersistentVolumeClaim?.ClaimName;
            yield return $"{pvc}/{mount.SubPath}{Expand(mount.SubPathExpr ?? "", server)}";
        }
    }

    /// <summary>Replaces each variable with its value, or with the field that it is read from.</summary>
    private static string Expand(string expression, V1Container server)
    {
        // If a variable is defined twice, the last definition counts.
        foreach (var variable in (server.Env ?? []).Reverse())
        {
            var source = variable.ValueFrom?.FieldRef?.FieldPath ?? variable.Value;
            expression = expression.Replace($"$({variable.Name})", source, StringComparison.Ordinal);
        }

        return expression;
    }

    private static IEnumerable<string> FileOptions(V1Container server)
    {
        List<string> words = [.. server.Command ?? [], .. server.Args ?? []];
        return words.Zip(words.Skip(1))
            .Where(pair => s_fileOptions.Contains(pair.First, StringComparer.OrdinalIgnoreCase))
            .Select(pair => $"{pair.First} {pair.Second}");
    }
}
