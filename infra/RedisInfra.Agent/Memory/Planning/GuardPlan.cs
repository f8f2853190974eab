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
