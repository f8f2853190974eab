namespace RedisInfra.Contract.Sentinel;

/// <summary>What agents tell each other about a Sentinel that monitors the set.</summary>
/// <param name="Address">The Sentinel's address and identity.</param>
/// <param name="Term">The master that the Sentinel gives to clients, and its configuration epoch.</param>
public sealed record SentinelReport(SentinelAddress Address, Term Term)
{
    /// <summary>Whether the Sentinel considers that master down.</summary>
    public bool IsMasterDown { get; init; }

    /// <summary>The time since that master last answered a ping: "last-ok-ping-reply" of SENTINEL MASTER.</summary>
    public long SilenceMs { get; init; }

    /// <summary>Whether that master has answered yet. Until then, the silence is the Sentinel's own age.</summary>
    public bool HasHeardMaster { get; init; }

    /// <summary>Whether the Sentinel has missed that master for several pings, now or in the last seconds.</summary>
    public bool WasInterrupted { get; init; }

    /// <summary>
    /// Whether that master reported the role of a replica when the Sentinel last asked it: "role-reported" of SENTINEL
    /// MASTER.
    /// </summary>
    public bool HasSeenReplica { get; init; }

    /// <summary>Whether the Sentinel tries to promote a replica.</summary>
    public bool IsPromoting { get; init; }

    /// <summary>The Sentinel's down-after-milliseconds; 0 if an agent of an earlier version has reported.</summary>
    public int DownAfterMs { get; init; }
}

/// <summary>A Sentinel, as other Sentinels know it.</summary>
/// <param name="Host">The Sentinel's host name.</param>
/// <param name="Port">The port for other Sentinels.</param>
/// <param name="Id">The Sentinel's identity, which stays the same when its pod is replaced.</param>
public sealed record SentinelAddress(string Host, int Port, string Id);
