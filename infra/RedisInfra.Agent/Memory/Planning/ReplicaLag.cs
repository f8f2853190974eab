namespace RedisInfra.Agent.Memory.Planning;

/// <summary>
/// A period in which writers are faster than a master's replicas. A replica that only lags slows nobody. But once it
/// needs a full sync, writers wait for it until the period ends, because it would otherwise copy the data for ever.
/// </summary>
/// <param name="SeenAt">When a replica was last behind, as <see cref="MemoryObservation.Now"/>.</param>
/// <param name="FullSyncs">The master's count of full syncs at the last observation.</param>
public sealed record ReplicaLag(TimeSpan SeenAt, long FullSyncs)
{
    /// <summary>The fill of the replication buffer above which a replica counts as behind.</summary>
    internal const double Threshold = 0.5;

    /// <summary>A large replica that was disconnected may load for minutes before it asks for the next sync.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(5);

    /// <summary>When a replica was last in a full sync; null if this period has had no full sync.</summary>
    public TimeSpan? SyncedAt { get; init; }

    /// <summary>How often a full sync has closely followed a full sync that didn't suffice.</summary>
    public int RepeatedSyncs { get; init; }

    /// <summary>Whether a replica was behind since the last full sync began. If not, writers aren't to blame.</summary>
    private bool WasBehindSinceSync { get; init; }

    /// <summary>The period after another observation; null if the replicas keep up.</summary>
    internal static ReplicaLag? Advance(ReplicaLag? lag, MemoryObservation server)
    {
        if (!server.IsMaster)
            return null;

        var isBehind = server.ReplicationFill > Threshold;
        var hasEnded = server.Now - lag?.SeenAt > s_patience && !server.IsSyncing;
        if (lag is null || hasEnded)
            lag = isBehind ? new(server.Now, server.FullSyncs) : null;
        if (lag is null)
            return null;

        var isNewSync = server.FullSyncs > lag.FullSyncs;
        var hasRecentSync = server.Now - lag.SyncedAt < s_patience;
        var isRepeated = isNewSync && lag.WasBehindSinceSync;
        return new(isBehind ? server.Now : lag.SeenAt, server.FullSyncs)
        {
            SyncedAt = server.IsSyncing || isNewSync ? server.Now : lag.SyncedAt,
            RepeatedSyncs = hasRecentSync ? lag.RepeatedSyncs + (isRepeated ? 1 : 0) : 0,
            WasBehindSinceSync = isBehind || (lag.WasBehindSinceSync && !isNewSync),
        };
    }
}
