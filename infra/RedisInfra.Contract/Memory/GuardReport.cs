namespace RedisInfra.Contract.Memory;

/// <summary>What the memory guard of a server has done within <see cref="Window"/>, and what it can't do.</summary>
public sealed record GuardReport
{
    /// <summary>The time for which the guard reports its actions.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromHours(1);

    /// <summary>Whether writers are slowed now.</summary>
    public bool IsSlowing { get; init; }

    /// <summary>The milliseconds during which writers were slowed, by this server or at its request.</summary>
    public int SlowedMs { get; init; }

    /// <summary>The saves and syncs that were given up.</summary>
    public int SavesGivenUp { get; init; }

    /// <summary>How often a defragmentation has begun.</summary>
    public int Defragmentations { get; init; }

    /// <summary>How often the save that is still due was given up; 0 if no save is due.</summary>
    public int FailedAttempts { get; init; }

    /// <summary>Whether the server needs defragmentation to stay below its limit, and can't do it.</summary>
    public bool LacksDefragmentation { get; init; }

    /// <summary>Why the guard doesn't work, as a clause; null if it works.</summary>
    public string? Failure { get; init; }
}

/// <summary>A webhook or an autoscaler has lowered the memory limit of a server's container.</summary>
/// <param name="Declared">The declared limit, in bytes.</param>
/// <param name="Actual">The limit of the container's control group, in bytes.</param>
public sealed record LoweredLimit(long Declared, long Actual);
