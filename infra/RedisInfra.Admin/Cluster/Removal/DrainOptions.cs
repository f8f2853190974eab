using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Removal;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>Timeouts and callbacks for removing members.</summary>
public sealed record DrainOptions
{
    /// <summary>Options for moving slots.</summary>
    public MoveOptions Moves { get; init; } = new();

    /// <summary>Reaches the members' agents; null for a cluster without agents, which is told directly.</summary>
    public AgentCaller? CallAgent { get; init; }

    /// <summary>The time limit without any finished step, except for moving slots. 2 min.</summary>
    public TimeSpan StallTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The time limit without any finished step while a member that changes its shard copies the new shard's data. The
    /// time needed depends on the amount of data. 30 min by default.
    /// </summary>
    public TimeSpan CopyTimeout { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>
    /// The time for a server to delete the keys of slots that it gave up. If the number of these keys hasn't changed
    /// for this long, they are compared with the keys at the slots' owners. 10 s by default.
    /// </summary>
    public TimeSpan TrimTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time limit for one failover, before a new plan is made. 15 s.</summary>
    public TimeSpan SwitchoverTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// A member is only reset when it hasn't redirected a client for this long, because clients that still use it would
    /// get errors. 2 s.
    /// </summary>
    public TimeSpan ClientsGoneFor { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The time limit for waiting until clients stop using a leaving member. 15 s by default.</summary>
    public TimeSpan ClientsTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The interval of observations. 100 ms.</summary>
    public TimeSpan Poll { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The <see cref="DrainPlan.Fingerprint"/> of the preview. Nothing is changed if the cluster's fingerprint differs.
    /// Null for no check.
    /// </summary>
    public string? ExpectedFingerprint { get; init; }

    /// <summary>Receives each finished step.</summary>
    public Action<RemovalStep>? StepDone { get; init; }

    /// <summary>Receives a message whenever the reason for waiting changes.</summary>
    public Action<string>? Report { get; init; }
}
