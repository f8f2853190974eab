using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Pods;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// The pod that reads the data folders of a member before that member's own pod exists. It is the declared pod with
/// only the agent in it. No Service or workload selects it. Pure.
/// </summary>
internal static class InspectionPod
{
    /// <summary>The value of the pod's label app.kubernetes.io/component.</summary>
    public const string Component = "inspect";

    /// <summary>Volumes of Secrets that may not exist yet, and that an inspection doesn't read.</summary>
    private static readonly string[] s_unneeded =
        ["set", "ips", PodLayout.Founded, PodLayout.Assignment, PodLayout.Zones];

    /// <param name="pvcs">The member's PVCs that have a volume, by the name under which the pod mounts them.</param>
    /// <param name="mountsExport">Whether the agent mounts the whole export instead of the member's folder.</param>
    public static JsonObject Create(
        DeclaredPod declared, string @namespace, string member, IReadOnlyDictionary<string, string> pvcs,
        bool mountsExport)
    {
        var pod = declared.AsPod(@namespace, $"{member}-inspect");
        var instance = $"{declared.Labels[CommonLabels.Instance]}-inspect";
        DeclaredPod.MakeShortLived(pod, instance, Component);

        var spec = pod["spec"]!.AsObject();
        var agent = Inspector(DeclaredPod.AgentOf(spec)!);
        if (mountsExport)
            FoldersOnExport(agent).Single().Remove("subPathExpr");
        var before = DeclaredPod.Items(spec["initContainers"]).Where(CreatesNfsFolder)
            .Select(container => container.DeepClone().AsObject()).ToList();
        List<JsonObject> containers = [.. before, agent];
        containers.ForEach(container => NameMember(container, member));
        var mounted = containers.SelectMany(container => DeclaredPod.Items(container["volumeMounts"]))
            .Select(mount => (string)mount["name"]!).Distinct();

        spec["volumes"] = new JsonArray([.. mounted.Select(name => Volume(declared, name, pvcs))]);
        spec["initContainers"] = new JsonArray([.. before]);
        spec["containers"] = new JsonArray(agent);
        return pod;
    }

    /// <summary>Whether each member has one folder, with its own name, on an export that all members share.</summary>
    public static bool SharesExport(DeclaredPod declared, string @namespace)
    {
        var agent = DeclaredPod.AgentOf(declared.AsPod(@namespace, Component)["spec"]!.AsObject());
        return agent is not null && FoldersOnExport(agent) is [var mount]
            && (string?)mount["mountPath"] == PodLayout.DataFolder && (string?)mount["subPathExpr"] == "$(POD_NAME)";
    }

    private static List<JsonObject> FoldersOnExport(JsonObject agent) =>
        [.. DeclaredPod.Items(agent["volumeMounts"]).Where(mount => mount["subPathExpr"] is not null)];

    private static JsonObject Inspector(JsonObject sidecar)
    {
        var agent = sidecar.DeepClone().AsObject();
        agent["args"] = new JsonArray(PodLayout.InspectCommand);
        agent["startupProbe"] = DeclaredPod.AgentStartupProbe();
        agent.Remove("restartPolicy");
        agent.Remove("lifecycle");
        return agent;
    }

    private static bool CreatesNfsFolder(JsonObject container) =>
        (string?)container["name"] is { } name && ReservedNames.Containers.Contains(name)
        && name.EndsWith(PodLayout.FolderCommand, StringComparison.Ordinal);

    /// <summary>
    /// Sets POD_NAME to the member's name, because the name of the folder on an NFS export is derived from it.
    /// </summary>
    private static void NameMember(JsonObject container, string member)
    {
        var variable = DeclaredPod.Items(container["env"]).First(variable => (string?)variable["name"] == "POD_NAME");
        variable.Remove("valueFrom");
        variable["value"] = member;
    }

    private static JsonObject Volume(DeclaredPod declared, string name, IReadOnlyDictionary<string, string> pvcs)
    {
        if (pvcs.TryGetValue(name, out var pvc))
            return new() { ["name"] = name, ["persistentVolumeClaim"] = new JsonObject { ["claimName"] = pvc } };
        var volume = declared.VolumeNamed(name);
        var isNeeded = volume is not null && volume["persistentVolumeClaim"] is null && !s_unneeded.Contains(name);
        return isNeeded ? volume!.DeepClone().AsObject() : new() { ["name"] = name, ["emptyDir"] = new JsonObject() };
    }
}
