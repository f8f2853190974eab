using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The test pod that tries NFS exports, with its volumes. It mounts the exports through PersistentVolumes, as the
/// servers do: only these have mount options, and the restricted Pod Security level forbids NFS volumes in a pod. Pure.
/// </summary>
/// <param name="Volumes">The PersistentVolumes, followed by their PVCs.</param>
/// <param name="Pod">The pod.</param>
internal sealed record NfsCheckObjects(IReadOnlyList<JsonObject> Volumes, JsonObject Pod)
{
    /// <param name="template">The pod without the exports.</param>
    /// <param name="name">The name of the pod, and the first part of the names of the volumes.</param>
    /// <param name="labels">The labels by which the objects are found again.</param>
    /// <param name="trial">What to try.</param>
    public static NfsCheckObjects Create(
        DeclaredPod template, string name, IReadOnlyDictionary<string, string> labels, ExportTrial trial)
    {
        var pod = template.AsPod(trial.Owner.Namespace, name);
        DeclaredPod.MakeShortLived(pod, $"{template.Labels[CommonLabels.Instance]}", PodLayout.NfsCheckCommand);
        foreach (var (key, value) in labels)
            pod["metadata"]!["labels"]![key] = value;

        var spec = pod["spec"]!;
        // Nothing sets this condition, so the pod only counts as ready when it has completed.
        spec["readinessGates"] = new JsonArray(new JsonObject { ["conditionType"] = "redisinfra.io/completed" });
        var agent = spec["containers"]![0]!;
        agent["args"]!.AsArray().Add((JsonNode)Document.Write(trial));

        List<JsonObject> volumes = [];
        List<JsonObject> pvcs = [];
        foreach (var (index, export) in trial.Exports.Index())
        {
            foreach (var folder in export.IsPerMember ? export.Folders : [""])
            {
                var mount = $"export-{pvcs.Count}";
                var pvc = new KubeObjectRef(
                    "v1", "PersistentVolumeClaim", trial.Owner.Namespace, $"{name}-{pvcs.Count}");
                volumes.Add(Volume(pvc, labels, export, folder));
                pvcs.Add(pvc.With(JsonSerializer.SerializeToNode(labels)!, "spec", PvcSpec(pvc, export)));
                var source = new JsonObject { ["claimName"] = pvc.Name };
                spec["volumes"]!.AsArray().Add(new JsonObject { ["name"] = mount, ["persistentVolumeClaim"] = source });
                var path = $"{ExportTrial.MountOf(index)}/{folder}".TrimEnd('/');
                agent["volumeMounts"]!.AsArray().Add(new JsonObject { ["name"] = mount, ["mountPath"] = path });
            }
        }

        return new([.. volumes, .. pvcs], pod);
    }

    private static string VolumeNameOf(KubeObjectRef pvc) => $"{pvc.Namespace}-{pvc.Name}";

    private static JsonObject PvcSpec(KubeObjectRef pvc, DeclaredExport export) => new()
    {
        ["accessModes"] = new JsonArray("ReadWriteMany"),
        ["resources"] = new JsonObject { ["requests"] = new JsonObject { ["storage"] = export.Size } },
        ["storageClassName"] = "",
        ["volumeName"] = VolumeNameOf(pvc),
    };

    private static JsonObject Volume(
        KubeObjectRef pvc, IReadOnlyDictionary<string, string> labels, DeclaredExport export, string folder) => new()
        {
            ["apiVersion"] = "v1",
            ["kind"] = "PersistentVolume",
            ["metadata"] = new JsonObject
            {
                ["name"] = VolumeNameOf(pvc),
                ["labels"] = JsonSerializer.SerializeToNode(labels),
            },
            ["spec"] = new JsonObject
            {
                ["accessModes"] = new JsonArray("ReadWriteMany"),
                ["capacity"] = new JsonObject { ["storage"] = export.Size },
                ["claimRef"] = new JsonObject { ["namespace"] = pvc.Namespace, ["name"] = pvc.Name },
                ["mountOptions"] = JsonSerializer.SerializeToNode(export.MountOptions),
                ["nfs"] = new JsonObject { ["server"] = export.Server, ["path"] = export.PathOf(folder) },
                ["persistentVolumeReclaimPolicy"] = "Retain",
                ["storageClassName"] = "",
            },
        };
}
