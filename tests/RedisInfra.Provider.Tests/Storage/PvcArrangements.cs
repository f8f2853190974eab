using System.Text.Json.Nodes;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Tests.Storage;

/// <summary>Gives pods of a fake cluster PVCs, and does to these what people do by mistake.</summary>
internal static class PvcArrangements
{
    /// <summary>Mounts a bound PVC, whose PersistentVolume is called "pv-CLAIM".</summary>
    public static void Mount(this FakeKubernetes cluster, string podName, string claim, string volume = "data")
    {
        var pod = cluster.Pod(podName);
        cluster.AddNode("node-1");
        pod["spec"]!["nodeName"] ??= "node-1";
        pod["spec"]!["volumes"] = JsonNode.Parse($$"""
            [{ "name": "{{volume}}", "persistentVolumeClaim": { "claimName": "{{claim}}" } }]
            """);
        pod["status"]!["conditions"]!.AsArray().Add(JsonNode.Parse("""
            { "type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T10:00:00Z" }
            """));
        cluster.AddPvc(claim, "1Gi")["metadata"]!["creationTimestamp"] = "2026-01-01T10:00:00Z";
    }

    /// <summary>
    /// Records that the last update of "cache" has declared these groups, and so releases all others.
    /// </summary>
    public static void RecordGroups(this FakeKubernetes cluster, string groups) =>
        cluster.Add("ConfigMap", "cache-releases")["data"] = new JsonObject { ["groups"] = groups };

    public static void Break(this FakeKubernetes cluster, string claim, VolumeFaultKind kind)
    {
        const string Later = "2026-01-01T11:00:00Z";
        var key = $"PersistentVolumeClaim prod/{claim}";
        switch (kind)
        {
            case VolumeFaultKind.PvcTerminating:
                cluster.Objects[key]["metadata"]!["deletionTimestamp"] = Later;
                break;
            case VolumeFaultKind.PvcMissing:
                cluster.Objects.Remove(key);
                break;
            case VolumeFaultKind.PvcReplaced:
                cluster.Objects[key]["metadata"]!["creationTimestamp"] = Later;
                break;
            case VolumeFaultKind.VolumeTerminating:
                cluster.Objects[$"PersistentVolume /pv-{claim}"]["metadata"]!["deletionTimestamp"] = Later;
                break;
            default:
                cluster.Objects[key]["status"]!["phase"] = "Lost";
                break;
        }
    }
}
