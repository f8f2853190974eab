using System.Text.Json.Nodes;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Tests.Storage;

/// <summary>Gives pods of a fake cluster PVCs, and does to these what people do by mistake.</summary>
internal static class FakePvcs
{
    /// <summary>Mounts a bound PVC, whose PersistentVolume is called "pv-CLAIM".</summary>
    public static void Mount(this FakeObjects cluster, string podName, string claim, string volume = "data")
    {
        var pod = cluster.Standing[$"Pod prod/{podName}"];
        pod["spec"]!["nodeName"] = "node-1";
        pod["spec"]!["volumes"] = JsonNode.Parse($$"""
            [{ "name": "{{volume}}", "persistentVolumeClaim": { "claimName": "{{claim}}" } }]
            """);
        pod["status"]!["conditions"]!.AsArray().Add(JsonNode.Parse("""
            { "type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T10:00:00Z" }
            """));
        cluster.Standing[$"PersistentVolumeClaim prod/{claim}"] = JsonNode.Parse($$"""
            { "metadata": { "creationTimestamp": "2026-01-01T10:00:00Z" },
              "spec": { "volumeName": "pv-{{claim}}" }, "status": { "phase": "Bound" } }
            """)!.AsObject();
        cluster.Standing[$"PersistentVolume /pv-{claim}"] = new() { ["metadata"] = new JsonObject() };
    }

    public static void Break(this FakeObjects cluster, string claim, VolumeFaultKind kind)
    {
        const string Later = "2026-01-01T11:00:00Z";
        var key = $"PersistentVolumeClaim prod/{claim}";
        switch (kind)
        {
            case VolumeFaultKind.PvcTerminating:
                cluster.Standing[key]["metadata"]!["deletionTimestamp"] = Later;
                break;
            case VolumeFaultKind.PvcMissing:
                cluster.Standing.Remove(key);
                break;
            case VolumeFaultKind.PvcReplaced:
                cluster.Standing[key]["metadata"]!["creationTimestamp"] = Later;
                break;
            case VolumeFaultKind.VolumeTerminating:
                cluster.Standing[$"PersistentVolume /pv-{claim}"]["metadata"]!["deletionTimestamp"] = Later;
                break;
            default:
                cluster.Standing[key]["status"]!["phase"] = "Lost";
                break;
        }
    }
}
