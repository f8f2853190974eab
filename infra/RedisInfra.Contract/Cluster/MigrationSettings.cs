namespace RedisInfra.Contract.Cluster;

/// <summary>
/// The settings that RedisInfra itself changes in running servers while slots move. Agents restore them when the
/// <see cref="MoveHold"/> ends.
/// </summary>
public static class MigrationSettings
{
    /// <summary>How long Redis pauses writes at the end of an atomic migration.</summary>
    public const string RedisWritePause = "cluster-slot-migration-write-pause-timeout";

    /// <summary>Half of the time for which Valkey pauses writes at the end of an atomic migration.</summary>
    public const string ValkeyWritePause = "cluster-manual-failover-timeout";

    /// <summary>Whether Redis exits when it rejects a command of an atomic import.</summary>
    public const string RedisErrorBehavior = "propagation-error-behavior";

    /// <summary>The settings with which a destination has each key on its disk before the source deletes it.</summary>
    internal static IReadOnlyDictionary<string, string> Durable { get; } = new Dictionary<string, string>
    {
        ["appendfsync"] = "always",
        ["no-appendfsync-on-rewrite"] = "no",
    };

    internal static string[] All { get; } = [RedisWritePause, ValkeyWritePause, RedisErrorBehavior, .. Durable.Keys];
}
