using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Model.Health.Observed;

/// <summary>A Kubernetes node.</summary>
/// <param name="IsReady">Whether its condition Ready is true. False also if the Node was deleted.</param>
public sealed record ObservedNode(string Name, bool IsReady)
{
    /// <summary>The label topology.kubernetes.io/zone; null if the node has none.</summary>
    public string? Zone { get; init; }

    /// <summary>When the condition Ready has last changed.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The conditions under which the kubelet evicts pods, such as DiskPressure, that are true.</summary>
    public ImmutableArray<string> Pressures { get; init; } = [];

    /// <summary>Whether the node has joined the Kubernetes cluster, and hasn't been ready yet.</summary>
    public bool IsStarting { get; init; }

    public bool IsDeleted { get; init; }

    public bool IsCordoned { get; init; }

    public ImmutableDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The taints that keep away pods that don't tolerate them.</summary>
    public ImmutableArray<NodeTaint> Taints { get; init; } = [];

    /// <summary>How much the node has for all its pods, by the name of the resource: "cpu", "memory".</summary>
    public ImmutableDictionary<string, decimal> Allocatable { get; init; } = ImmutableDictionary<string, decimal>.Empty;

    public Place Place => new(Name, Zone);

    /// <summary>Whether the scheduler may put these pods on the node now.</summary>
    public bool Accepts(SpreadNeed pods) => !IsCordoned && IsSelectedBy(pods) && !TaintsAgainst(pods).Any();

    public bool IsSelectedBy(SpreadNeed pods) =>
        pods.NodeSelector.All(label => Labels.GetValueOrDefault(label.Key) == label.Value);

    /// <summary>The taints that the pods don't tolerate.</summary>
    public IEnumerable<NodeTaint> TaintsAgainst(SpreadNeed pods) =>
        Taints.Where(taint => !pods.Tolerations.Any(taint.IsToleratedBy));
}
