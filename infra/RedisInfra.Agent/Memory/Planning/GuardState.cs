namespace RedisInfra.Agent.Memory.Planning;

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
