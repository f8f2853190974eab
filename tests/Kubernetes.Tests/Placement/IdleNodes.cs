using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Placement;

/// <summary>
/// Six Node objects in three zones, without machines. The real scheduler places pods on them, which never start, so a
/// placement takes a second. Other pods don't tolerate the taints of these Nodes.
/// </summary>
internal sealed class IdleNodes : IAsyncDisposable
{
    private const string Label = "redisinfra.io/idle-node";

    private static readonly Dictionary<string, string> s_zoneOfNode = new()
    {
        ["idle-1"] = "zone-a",
        ["idle-2"] = "zone-a",
        ["idle-3"] = "zone-b",
        ["idle-4"] = "zone-b",
        ["idle-5"] = "zone-c",
        ["idle-6"] = "zone-c",
    };

    private readonly LabNamespace _namespace = new();

    public async Task CreateAsync()
    {
        await _namespace.InitializeAsync();
        await Lab.ApplyAsync(string.Concat(s_zoneOfNode.Select(node => $$"""
            ---
            apiVersion: v1
            kind: Node
            metadata:
              name: {{node.Key}}
              labels:
                {{Label}}: "true"
                kubernetes.io/hostname: {{node.Key}}
                topology.kubernetes.io/zone: {{node.Value}}
            spec:
              taints: [ { key: {{Label}}, effect: NoSchedule } ]
            status:
              capacity: { cpu: "4", memory: 8Gi, pods: "110" }
              allocatable: { cpu: "4", memory: 8Gi, pods: "110" }

            """)));
    }

    /// <summary>Schedules pods with the labels and rules of these StatefulSets, and deletes the pods again.</summary>
    /// <returns>The zones of the pods, by the name of their StatefulSet.</returns>
    public async Task<ILookup<string, string>> ScheduleAsync(IEnumerable<JsonObject> statefulSets)
    {
        JsonNode[] pods =
        [
            .. from set in statefulSets
               from ordinal in Enumerable.Range(0, (int)set["spec"]!["replicas"]!)
               select CreatePod($"{set["metadata"]!["name"]}-{ordinal}", set["spec"]!["template"]!),
        ];
        var list = new JsonObject { ["apiVersion"] = "v1", ["kind"] = "List", ["items"] = new JsonArray(pods) };
        await _namespace.ApplyAsync(list.ToJsonString());

        List<NodePod> placed = [];
        await Poll.UntilAsync(
            async () =>
            {
                placed = await ListPodsAsync();
                return placed.Count(pod => pod.Node != "") == pods.Length;
            },
            TimeSpan.FromMinutes(1), () => $"a node for each pod: {string.Join(", ", placed)}");
        await _namespace.KubectlAsync("delete", "pod", "--all", "--force", "--grace-period=0");
        return placed.ToLookup(pod => pod.Shard, pod => s_zoneOfNode[pod.Node]);
    }

    public async ValueTask DisposeAsync()
    {
        await _namespace.DisposeAsync();
        await Lab.KubectlAsync("delete", "node", "-l", Label);
    }

    private static JsonObject CreatePod(string name, JsonNode template)
    {
        var spec = JsonNode.Parse($$"""
            { "nodeSelector": { "{{Label}}": "true" },
              "tolerations": [ { "operator": "Exists" } ],
              "containers": [ { "name": "redis", "image": "{{Lab.OldRedisImage}}",
                "resources": { "requests": { "cpu": "250m", "memory": "512Mi" } } } ] }
            """)!;
        foreach (var rules in (string[])["affinity", "topologySpreadConstraints"])
        {
            if (template["spec"]![rules] is { } declared)
                spec[rules] = declared.DeepClone();
        }

        var labels = template["metadata"]!["labels"]!.DeepClone();
        return new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Pod",
            ["metadata"] = new JsonObject { ["name"] = name, ["labels"] = labels },
            ["spec"] = spec,
        };
    }

    private async Task<List<NodePod>> ListPodsAsync()
    {
        var pods = JsonNode.Parse(await _namespace.KubectlAsync("get", "pods", "-o", "json"))!["items"]!.AsArray();
        return
        [
            .. pods.Select(pod => new NodePod(
                $"{pod!["metadata"]!["name"]}", Component: "", $"{pod["spec"]!["nodeName"]}", Address: "",
                IsReady: false)),
        ];
    }
}
