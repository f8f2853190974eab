using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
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
        var nodes = new NodeList(await client.ListAsync<V1Node>("", labels: null, cancellationToken));
        var states = nodes.All.ToDictionary(node => node.Name, StateOf);
        var pvcs = pods.Where(pod => states.GetValueOrDefault(pod.Node ?? "", NodeState.Deleted) != NodeState.Ready)
            .SelectMany(pod => pod.DataPvcs).Distinct().ToList();
        var reaches = await Concurrently.SelectAsync(pvcs, async name =>
        {
            var pvc = await client.GetAsync<V1PersistentVolumeClaim>(@namespace, name, cancellationToken);
            if (pvc?.Spec?.VolumeName is not { Length: > 0 } volumeName)
                return null;
            return nodes.ReachOf(await client.GetAsync<V1PersistentVolume>("", volumeName, cancellationToken));
        });
        var volumes = pvcs.Zip(reaches).Where(pair => pair.Second is not null);
        return new NodeCensus(states, volumes.ToDictionary(pair => pair.First, pair => pair.Second!));
    }

    internal static NodeState StateOf(ObservedNode node)
    {
        if (node.IsReady)
            return NodeState.Ready;
        var isOutOfService = node.Taints.Any(taint => taint.Key == NodeTaint.OutOfService);
        return isOutOfService ? NodeState.OutOfService : NodeState.NotReady;
    }
}
