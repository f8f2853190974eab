using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Pods;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Reads from a pod or a pod template where its server has its files. Pure.</summary>
public static class DataLocation
{
    private const string ZookeeperLogFolder = "/log";

    /// <summary>The options of a server's command line that override the place of its files in redis.conf.</summary>
    private static readonly string[] s_fileOptions = ["--dir", "--dbfilename", "--appenddirname", "--appendfilename"];

    /// <summary>Whether the pod's server has its data in another volume, folder or file than a template says.</summary>
    public static bool Differs(V1PodSpec template, V1Pod pod) =>
        Describe(template, pod.Name()) != Describe(pod.Spec, pod.Name());

    /// <summary>A string that is the same for two specs if their servers use the same files.</summary>
    /// <param name="spec">The spec of a pod or of a pod template.</param>
    /// <param name="pod">The name of the pod, after which a StatefulSet names its PVCs.</param>
    public static string Describe(V1PodSpec? spec, string pod)
    {
        if (spec is null || spec.Server() is not { } server)
            return "";

        var folders = DataMounts(server).Select(mount => DescribeMount(mount, VolumeOf(mount, spec), server, pod));
        var options = FileOptions(server).Select(option => $"{option.Name} {option.Value}");
        return string.Join(", ", folders.Concat(options));
    }

    /// <summary>Whether some of the server's files are in a place that a pod with the same spec may not get.</summary>
    internal static bool IsBoundToPod(V1PodSpec? spec)
    {
        if (spec is null || spec.Server() is not { } server)
            return false;

        var leavesDataFolder = FileOptions(server).Any(
            option => option.Name == "--dir" && ReservedNames.FolderAt(option.Value) != PodLayout.DataFolder);
        return leavesDataFolder || DataMounts(server).Any(mount => IsLeftBehind(VolumeOf(mount, spec)));
    }

    /// <summary>A hostPath outlives its pod, but the next pod may run on another node.</summary>
    private static bool IsLeftBehind(V1Volume? volume) =>
        volume is { EmptyDir: not null } or { Ephemeral: not null } or { Csi: not null } or { HostPath: not null };

    /// <summary>The server's mounts at, below or above its data folders.</summary>
    private static IEnumerable<V1VolumeMount> DataMounts(V1Container server)
    {
        var mounts = server.VolumeMounts ?? [];
        return mounts.Where(mount => IsDataFolder(ReservedNames.FolderAt(mount.MountPath), server))
            .OrderBy(mount => mount.MountPath, StringComparer.Ordinal);
    }

    private static bool IsDataFolder(string? folder, V1Container server) =>
        folder == PodLayout.DataFolder || (folder == ZookeeperLogFolder && server.Name == ServerContainers.Zookeeper);

    private static V1Volume? VolumeOf(V1VolumeMount mount, V1PodSpec spec) =>
        spec.Volumes?.FirstOrDefault(volume => volume.Name == mount.Name);

    private static string DescribeMount(V1VolumeMount mount, V1Volume? volume, V1Container server, string pod)
    {
        var source = volume switch
        {
            // A template doesn't list the volumes that its StatefulSet adds, whose PVCs are named after the pod.
            null => $"PVC {mount.Name}-{pod}",
            { PersistentVolumeClaim: { } pvc } => $"PVC {pvc.ClaimName}",
            { HostPath: { } hostPath } => $"hostPath {hostPath.Path}",
            { Nfs: { } nfs } => $"NFS {nfs.Server}:{nfs.Path}",
            _ => $"volume {mount.Name}",
        };
        return $"{source}/{mount.SubPath}{Expand(mount.SubPathExpr ?? "", server)} at {mount.MountPath}";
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

    private static IEnumerable<(string Name, string Value)> FileOptions(V1Container server)
    {
        List<string> words = [.. server.Command ?? [], .. server.Args ?? []];
        return words.Zip(words.Skip(1), (name, value) => (Name: name.ToLowerInvariant(), Value: value))
            .Where(option => s_fileOptions.Contains(option.Name));
    }
}
