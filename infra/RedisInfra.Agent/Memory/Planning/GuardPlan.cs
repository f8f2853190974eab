namespace RedisInfra.Agent.Memory.Planning;

/// <summary>What the memory guard does until its next observation.</summary>
/// <param name="State">What the guard remembers for its next decision.</param>
public sealed record GuardPlan(GuardState State)
{
    /// <summary>How writers are slowed; null if they aren't. A replica asks its master to slow them.</summary>
    public Slowdown? Slows { get; init; }

    /// <summary>Whether the server should have the settings of <see cref="Defragmentation"/>.</summary>
    public bool Defragments { get; init; }

    /// <summary>Whether the server should return its empty pages to the kernel.</summary>
    public bool Purges { get; init; }

    /// <summary>
    /// Whether a server that loads its files is suspended for <see cref="GuardPlanner.LoadingBreak"/>.
    /// </summary>
    public bool SuspendsLoading { get; init; }

    /// <summary>The child process that must be stopped now; null if there is none.</summary>
    public int? StopsChild { get; init; }

    /// <summary>The work that was given up, and should start again now; null if there is none.</summary>
    public ChildWork? Repeats { get; init; }

    /// <inheritdoc cref="Contract.Memory.GuardReport.LacksDefragmentation"/>
    public bool LacksDefragmentation { get; init; }

    /// <summary>Whether a replica of this master is in a full sync.</summary>
    public bool WatchesSync { get; init; }

    /// <summary>Whether something is under way, so that the next observation must follow soon.</summary>
    public bool IsBusy =>
        Slows is not null || Defragments || WatchesSync || State is not { Child: null, GivenUp: null };

    /// <param name="Wait">Each client gets one turn to write within this time.</param>
    /// <param name="Reason">Why, as a clause.</param>
    public sealed record Slowdown(TimeSpan Wait, string Reason);
}

/// <summary>What the memory guard remembers from one decision to the next.</summary>
public sealed record GuardState
{
    /// <summary>The child process at the last observation; null if there was none.</summary>
    public int? Child { get; init; }

    /// <summary>What <see cref="Child"/> does.</summary>
    public ChildWork ChildWork { get; init; }

    /// <summary>The work that was given up, and that hasn't been finished since; null if there is none.</summary>
    public Unfinished? GivenUp { get; init; }

    /// <summary>Whether a full sync has filled the replication buffer, and the replica hasn't caught up yet.</summary>
    public bool AwaitsReplica { get; init; }

    /// <summary>The least memory in use since the loading of files has begun, or was last suspended.</summary>
    public long LowestSinceBreak { get; init; }

    /// <param name="Due">Each kind of work that is still to be done.</param>
    /// <param name="Child">The id of the process that was stopped last.</param>
    /// <param name="Attempts">How often any work was given up although writers were slowed.</param>
    /// <param name="At">When the last attempt was given up, as <see cref="MemoryObservation.Now"/>.</param>
    public sealed record Unfinished(IReadOnlyList<ChildWork> Due, int Child, int Attempts, TimeSpan At);
}

/// <summary>The work of a server's child process. Each page that changes while the child runs is copied.</summary>
public enum ChildWork
{
    /// <summary>A snapshot that is saved to the volume.</summary>
    Snapshot,

    /// <summary>A rewrite of the AOF.</summary>
    Rewrite,

    /// <summary>
    /// A full sync, a backup, a slot migration or the work of a module. Others repeat it if it fails.
    /// </summary>
    Transfer,
}
