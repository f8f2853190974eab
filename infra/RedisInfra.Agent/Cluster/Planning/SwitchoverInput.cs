using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>What an agent knows while its pod is about to stop, or its server has to switch over.</summary>
/// <param name="Self">The server's own line.</param>
/// <param name="IsLeaving">Whether the pod is about to stop.</param>
/// <param name="Replicas">The addresses of the replicas that are online.</param>
/// <param name="Waited">The time since the switchover began.</param>
public sealed record SwitchoverInput(NodeRecord Self, bool IsLeaving, IReadOnlyList<string> Replicas, TimeSpan Waited)
{
    /// <summary>Why the switchover was requested, as a clause that follows "because"; null if it wasn't.</summary>
    public string? RequestCause { get; init; }

    public bool IsRequested => RequestCause is not null;

    /// <summary>The node ID of the only replica that may be promoted; null for any replica.</summary>
    public string? WantedReplica { get; init; }

    /// <summary>The time since a slot was last open, or since the switchover began.</summary>
    public TimeSpan ClosedFor { get; init; }

    /// <summary>The <see cref="Replicas"/> that the master hears, and that keep up with its writes.</summary>
    public IReadOnlyList<string> InSync { get; init; } = [];

    /// <summary>Whether the agent has paused writes since the pod began to stop.</summary>
    public bool IsHoldingWrites { get; init; }

    /// <summary>Whether the server is a replica that gets its master's writes.</summary>
    public bool HasLink { get; init; }

    /// <summary>Whether this replica's master is about to stop; null until the master has answered.</summary>
    public bool? IsMasterLeaving { get; init; }

    /// <summary>The last failover order; null if this switchover has given none.</summary>
    public NodeOrder? Order { get; init; }

    /// <summary>The clock of this member's server; 0 if it is unknown.</summary>
    public long ServerTimeUsec { get; init; }

    /// <summary>The time within which this server and its replicas have reported their clocks.</summary>
    public TimeSpan QueryTime { get; init; }
}
