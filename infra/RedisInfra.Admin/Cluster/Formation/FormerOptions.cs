using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>Timeouts and callbacks for forming a cluster.</summary>
public sealed record FormerOptions
{
    /// <summary>
    /// The time limit for the whole run: until every member answers, the cluster is formed and all agree. 5 min by
    /// default.
    /// </summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The time limit for one wait for gossip, before a new plan is made. 20 s by default.</summary>
    public TimeSpan SettleTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The interval of observations while gossip settles, for up to 12 members. 10 ms by default.</summary>
    public TimeSpan SettlePoll { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// The interval of observations while members don't answer, or after a failed step. 200 ms by default.
    /// </summary>
    public TimeSpan RetryPause { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// The time limit for restoring the members' node timeout after a failure or cancellation. 3 s by default.
    /// </summary>
    public TimeSpan RestoreTimeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Reaches the members' agents; null for a cluster without agents.</summary>
    public AgentCaller? CallAgent { get; init; }

    /// <summary>Receives each finished step.</summary>
    public Action<FormationStep>? StepDone { get; init; }

    /// <summary>Receives a message whenever the reason for waiting changes.</summary>
    public Action<string>? Report { get; init; }
}
