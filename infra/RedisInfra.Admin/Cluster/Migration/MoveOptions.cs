using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Options for moving slots.</summary>
public sealed record MoveOptions
{
    /// <summary>
    /// The target duration of one batch of MIGRATEs: more keys at once are faster but block clients longer. Null for
    /// a quarter of a round trip to the servers, from 1 to 20 ms.
    /// </summary>
    public TimeSpan? Budget { get; init; }

    /// <summary>
    /// The maximum number of slots that are open at once between two masters. 256 by default; up to 4 times as many if
    /// round trips to the servers are slow.
    /// </summary>
    public int MaxWindowSlots { get; init; } = 256;

    /// <summary>
    /// The maximum number of sources that send at once. 3 by default; up to 4 times as many if round trips to the
    /// servers are slow.
    /// </summary>
    public int MaxSources { get; init; } = 3;

    /// <summary>The approximate limit of bytes for one atomic migration. 256 MiB by default.</summary>
    public long MaxTaskBytes { get; init; } = 256 * 1024 * 1024;

    /// <summary>The migration method; null for the best method that all masters support.</summary>
    public MigrationMethod? Method { get; init; }

    /// <summary>
    /// The time limit for the whole move. 24 h: a step without progress ends much sooner, by
    /// <see cref="StallTimeout"/>.
    /// </summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromHours(24);

    /// <summary>The time limit without any progress. 2 min.</summary>
    public TimeSpan StallTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>The interval of checks while waiting for the members to agree. 20 ms by default.</summary>
    public TimeSpan SettlePoll { get; init; } = TimeSpan.FromMilliseconds(20);

    /// <summary>Whether to only finish or close slots that a stopped move left open. Off.</summary>
    public bool OnlyOpenSlots { get; init; }

    /// <summary>
    /// The name of this run, which distinguishes it from others on the same cluster; without spaces. Null for a random
    /// one.
    /// </summary>
    public string? RunId { get; init; }

    /// <summary>The time to wait for another run on the same cluster before refusing. 8 s.</summary>
    public TimeSpan WaitForOthers { get; init; } = TimeSpan.FromSeconds(8);

    /// <summary>Reaches the agents, which delay failovers while slots are in transit; null without agents.</summary>
    public AgentCaller? CallAgent { get; init; }

    /// <summary>Receives the sentences that must stay in the log of the run.</summary>
    public Func<string, Task>? Notify { get; init; }

    /// <summary>Receives the progress several times a second.</summary>
    public Action<MoveProgress>? Progress { get; init; }

    /// <summary>Receives a message for each event: a plan, a wait, a retry.</summary>
    public Action<string>? Report { get; init; }
}
