using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// How proxies distribute keys over a list of shards, and the port at which they do it. These are the settings of a
/// server pool in nutcracker.yml.
/// </summary>
public class TwemproxyRingArgs : ResourceArgs
{
    /// <summary>The port for clients on the Service.</summary>
    /// <value>1 to 65535, different for each pool; 22121 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int Port { get; set; } = TwemproxyDefaults.Port;

    /// <summary>The hash function for keys.</summary>
    /// <value><see cref="TwemproxyHash.Fnv1a64"/> unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public TwemproxyHash Hash { get; set; } = TwemproxyHash.Fnv1a64;

    /// <summary>The method that selects a shard by the hash of a key.</summary>
    /// <value><see cref="TwemproxyDistribution.Ketama"/> unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public TwemproxyDistribution Distribution { get; set; } = TwemproxyDistribution.Ketama;

    /// <summary>
    /// The two characters around the part of a key that is hashed. Keys with the same part are on the same shard.
    /// </summary>
    /// <value>Two printable characters; {} unless set, null for none.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public string? HashTag { get; set; } = "{}";

    /// <summary>The time that a proxy waits for a connection to a shard, or for its answer.</summary>
    /// <value>
    /// 1 ms to 60 s; 400 ms unless set. With null, the proxy waits forever, and the preview warns about this.
    /// </value>
    [OnChange(ChangeKind.Restart)]
    public TimeSpan? Timeout { get; set; } = TwemproxyDefaults.Timeout;

    /// <summary>
    /// The number of consecutive failures after which a shard is removed from the ring for some time (auto_eject_hosts,
    /// server_failure_limit). Only for caches: keys that are written meanwhile are later on the wrong shard.
    /// </summary>
    /// <value>1 to 1000; never unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int? EjectAfterFailures { get; set; }

    /// <summary>The time until an ejected shard is tried again (server_retry_timeout).</summary>
    /// <value>1 s to 1 h; 30 s unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public TimeSpan EjectFor { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether proxies connect to all shards when they start, instead of with the first request.</summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public bool Preconnect { get; set; }
}

/// <summary>The method that selects a shard by the hash of a key.</summary>
public enum TwemproxyDistribution
{
    /// <summary>A ring of points. If a shard is added or removed, only its part of the keys moves.</summary>
    Ketama,

    /// <summary>The hash modulo the sum of the weights. If a shard is added or removed, nearly all keys move.</summary>
    Modula,
}
