using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>Decides which pods are lost with their machines, and which machines need a confirmation. Pure.</summary>
/// <param name="Nodes">All Nodes of the Kubernetes cluster, by their names.</param>
/// <param name="Volumes">
/// The volumes with a node affinity, by the names of their PVCs. Only pods without a ready node need an entry.
/// </param>
public sealed record NodeCensus(
    IReadOnlyDictionary<string, NodeState> Nodes, IReadOnlyDictionary<string, VolumeReach> Volumes)
{
    public NodeState StateOf(string node) => Nodes.GetValueOrDefault(node, NodeState.Deleted);

    /// <summary>The PVCs of a pod whose data is lost with the node.</summary>
    public IEnumerable<string> PvcsPinnedTo(string node, ObservedPod pod) => pod.DataPvcs.Where(
        pvc => Volumes.GetValueOrDefault(pvc) is { IsPinned: true } volume && volume.Nodes.Contains(node));

    /// <summary>
    /// The pods that have no ready node, each with the machines on which its server may still run. If Kubernetes no
    /// longer knows the machine, the name of the pod stands for the machine.
    /// </summary>
    public Dictionary<string, IReadOnlyList<string>> FindLost(IEnumerable<string> names, Observation observation)
    {
        var pods = observation.Pods.ToDictionary(pod => pod.Name);
        var lost = new Dictionary<string, IReadOnlyList<string>>();
        foreach (var name in names)
        {
            var machines = MachinesOf(pods.GetValueOrDefault(name)) ?? [name];
            if (machines.All(machine => StateOf(machine) != NodeState.Ready))
                lost[name] = machines;
        }

        return lost;
    }

    /// <summary>The machines that neither a taint nor the user has declared to be off, in order.</summary>
    /// <exception cref="DiagnosticException">One of the machines, or one that the user has named, is ready.</exception>
    public IReadOnlyList<string> Unconfirmed(
        IReadOnlyCollection<string> machines, IReadOnlyCollection<string> confirmed)
    {
        var ready = machines.Union(confirmed).Where(machine => StateOf(machine) == NodeState.Ready).ToList();
        if (ready.Count > 0)
            throw new DiagnosticException([.. ready.Select(node => PlacementErrors.NodeIsReady.At($"node {node}"))]);

        var untainted = machines.Where(machine => StateOf(machine) != NodeState.OutOfService);
        return [.. untainted.Except(confirmed).Order(StringComparer.Ordinal)];
    }

    /// <summary>A pod that waits for its volume has replaced a pod that ran where this volume can be mounted.</summary>
    private IReadOnlyList<string>? MachinesOf(ObservedPod? pod)
    {
        if (pod is null)
            return null;
        if (pod.Node is { } node)
            return [node];

        var volumes = pod.DataPvcs.Select(pvc => Volumes.GetValueOrDefault(pvc)).OfType<VolumeReach>();
        var narrowest = volumes.MinBy(volume => volume.Nodes.Length);
        if (narrowest is null || narrowest.Nodes.IsEmpty)
            return null;

        // A zone that still has ready nodes doesn't show which of its machines the pod has lost.
        var isUnclear = !narrowest.IsPinned && narrowest.Nodes.Any(name => StateOf(name) == NodeState.Ready);
        return isUnclear ? null : narrowest.Nodes.ToList();
    }
}

/// <summary>What Kubernetes knows about a machine.</summary>
public enum NodeState
{
    /// <summary>The Node object doesn't exist. The machine may still run.</summary>
    Deleted,

    /// <summary>The kubelet reports, so the machine runs, whatever its taints say.</summary>
    Ready,

    /// <summary>The machine may be off, or only cut off.</summary>
    NotReady,

    /// <summary>The node isn't ready, and has the taint with which an administrator says that it is off.</summary>
    OutOfService,
}
