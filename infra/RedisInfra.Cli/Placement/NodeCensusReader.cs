using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Cli.Placement;

/// <summary>Reads the Nodes, and the volumes of the pods that have no ready node.</summary>
internal static class NodeCensusReader
{
    /// <exception cref="KubeException">An object can't be read, so nothing is known about the machines.</exception>
    public static async Task<NodeCensus> ReadAsync(
        KubeClient client, string @namespace, IEnumerable<ObservedPod> pods, CancellationToken cancellationToken)
    {
        var nodes = await client.ListAsync<V1Node>("", labels: null, cancellationToken);
        var states = nodes.ToDictionary(node => node.Name(), StateOf);
        var pvcs = pods.Where(pod => states.GetValueOrDefault(pod.Node ?? "", NodeState.Deleted) != NodeState.Ready)
            .SelectMany(pod => pod.DataPvcs).Distinct().ToList();
        var reaches = await Concurrently.SelectAsync(pvcs, async name =>
        {
            var pvc = await client.GetAsync<V1PersistentVolumeClaim>(@namespace, name, cancellationToken);
            if (pvc?.Spec?.VolumeName is not { Length: > 0 } volumeName)
                return null;
            return ReachOf(await client.GetAsync<V1PersistentVolume>("", volumeName, cancellationToken), nodes);
        });
        var volumes = pvcs.Zip(reaches).Where(pair => pair.Second is not null);
        return new NodeCensus(states, volumes.ToDictionary(pair => pair.First, pair => pair.Second!));
    }

    internal static NodeState StateOf(V1Node node)
    {
        if (node.Status?.Conditions?.Any(condition => condition is { Type: "Ready", Status: "True" }) is true)
            return NodeState.Ready;
        var isOutOfService = node.Spec?.Taints?.Any(taint => taint.Key == NodeCensus.OutOfServiceTaint) is true;
        return isOutOfService ? NodeState.OutOfService : NodeState.NotReady;
    }

    /// <summary>Null if the volume has no node affinity. In doubt, a volume isn't pinned, and so is kept.</summary>
    internal static VolumeReach? ReachOf(V1PersistentVolume? volume, IReadOnlyList<V1Node> nodes)
    {
        if (volume?.Spec?.NodeAffinity?.Required?.NodeSelectorTerms is not { Count: > 0 } terms)
            return null;

        if (terms is [var term] && RequirementsOf(term).FirstOrDefault(NamesOneMachine) is { } pin)
        {
            // The label may differ from the name of the Node. Once the Node is deleted, only the label is left.
            var labelled = nodes.Where(node => Meets(node, pin)).Select(node => node.Name()).ToList();
            if (labelled.Count <= 1)
                return new VolumeReach([labelled.FirstOrDefault() ?? pin.Values[0]], IsPinned: true);
        }

        var able = nodes.Where(node => terms.Any(any => RequirementsOf(any).All(rule => Meets(node, rule))));
        return new VolumeReach([.. able.Select(node => node.Name())], IsPinned: false);
    }

    private static IEnumerable<V1NodeSelectorRequirement> RequirementsOf(V1NodeSelectorTerm term) =>
        (term.MatchExpressions ?? []).Concat(term.MatchFields ?? []).Where(rule => rule.OperatorProperty == "In");

    /// <summary>Drivers of local disks use kubernetes.io/hostname, or a key such as topology.topolvm.io/node.</summary>
    private static bool NamesOneMachine(V1NodeSelectorRequirement rule) =>
        rule.Values is [_] && rule.Key.Split('/')[^1] is "hostname" or "node" or "nodename" or "metadata.name";

    private static bool Meets(V1Node node, V1NodeSelectorRequirement rule)
    {
        var value = rule.Key == "metadata.name" ? node.Name() : node.GetLabel(rule.Key);
        return value is not null && rule.Values?.Contains(value) is true;
    }
}
