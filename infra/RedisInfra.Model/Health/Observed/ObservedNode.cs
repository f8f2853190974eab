using System.Collections.Immutable;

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
}
