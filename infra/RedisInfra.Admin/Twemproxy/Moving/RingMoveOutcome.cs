namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The result of a run.</summary>
/// <param name="Result">The kind of result.</param>
public sealed record RingMoveOutcome(RingMoveResult Result)
{
    /// <summary>Whether this run continued an earlier one.</summary>
    public bool IsResumed { get; init; }

    /// <summary>Number of keys that are at another server now; in cache mode, the number of deleted keys.</summary>
    public long Keys { get; init; }

    /// <summary>Memory of the keys that this run copied, in bytes; each key counts once.</summary>
    public long Bytes { get; init; }

    /// <summary>Number of times that a key was copied again because a client had changed it.</summary>
    public long ChangedAgain { get; init; }

    /// <summary>
    /// Time from the start of the writers' pause until the new proxies were in use; zero if this run didn't stop the
    /// old proxies.
    /// </summary>
    public TimeSpan Pause { get; init; }

    /// <summary>Duration of the copy until the pause.</summary>
    public TimeSpan CopyTime { get; init; }

    /// <summary>Duration of the whole run.</summary>
    public TimeSpan Elapsed { get; init; }
}

/// <summary>The result of a successful run.</summary>
public enum RingMoveResult
{
    /// <summary>The new ring is in use, and every key is where it belongs.</summary>
    Moved,

    /// <summary>Both rings place every key at the same server; neither keys nor proxies were changed.</summary>
    Same,

    /// <summary>An earlier run had already finished; neither keys nor proxies were changed.</summary>
    AlreadyDone,

    /// <summary>The old ring is valid again, and the copies are deleted.</summary>
    Undone,
}
