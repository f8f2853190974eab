using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A pool of shards with its own port on the proxies. The arguments that decide on which shard a key is stored are
/// plain values, so that a preview can show which keys a change moves.
/// </summary>
public sealed class TwemproxyServerPoolArgs : ResourceArgs, IRedisServer
{
    internal const int DefaultShards = 3;

    /// <summary>
    /// The name of the pool. It is used in nutcracker's configuration, for the pods and for the port of the Service.
    /// </summary>
    /// <value>1 to 15 lower-case letters and digits, starting with a letter; main unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public string Name { get; set; } = "main";

    /// <summary>The port for clients on the Service.</summary>
    /// <value>1 to 65535, different for each pool; 22121 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int Port { get; set; } = TwemproxyDefaults.Port;

    /// <summary>The number of shards.</summary>
    /// <value>1 to 1000; 3 unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public int Shards { get; set; } = DefaultShards;

    /// <summary>
    /// The number of replicas of each shard. A shard with replicas has three Sentinels of its own, and the proxies
    /// follow its failovers.
    /// </summary>
    /// <value>0 to 4; 0 unless set. It can't be changed from or to 0 later.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Refused)]
    public int ReplicasPerShard { get; set; }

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

    /// <summary>The weights of shards that store more keys than the others.</summary>
    /// <value>Shard numbers from 0, each with a weight of 1 to 1000; 1 unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public Dictionary<int, int> Weights { get; set; } = [];

    /// <summary>
    /// The reaction to a later change of <see cref="Shards"/>, <see cref="Weights"/>, <see cref="Hash"/>,
    /// <see cref="HashTag"/> or <see cref="Distribution"/>, after which keys belong to other shards.
    /// </summary>
    /// <value><see cref="TwemproxyRingChange.Move"/> unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public TwemproxyRingChange OnRingChange { get; set; } = TwemproxyRingChange.Move;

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

    /// <summary>
    /// Where the servers keep their data. The kind of storage and its location can't be changed later, but PVCs can
    /// grow. On a shared NFS export, each shard has a folder with the name of its pod.
    /// </summary>
    /// <value>8Gi PVCs of the default storage class unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public DataStorage Storage { get; set; } = new DataStorage.Claims();

    /// <summary>
    /// Whether Redis writes an append-only file, snapshots, both or neither, which decides what a crash can lose. Saved
    /// data is kept when this setting changes.
    /// </summary>
    /// <value>An append-only file that is synced every second unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public RedisPersistence Persistence { get; set; } = new();

    /// <summary>Memory and CPU of each shard.</summary>
    /// <value>At least 64Mi; 512Mi and 250m unless set.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    /// <summary>The percentage of the memory limit that data can use (maxmemory).</summary>
    /// <value>Percent, 10 to 90; 35 unless set, for 512Mi. The default leaves room for a copy of the data.</value>
    [OnChange(ChangeKind.Live | ChangeKind.LosesData)]
    public Input<int>? MaxMemoryPercent { get; set; }

    /// <summary>
    /// Whether the agent keeps a shard with a raised <see cref="MaxMemoryPercent"/> below its memory limit, by
    /// defragmenting the shard and by giving saves up. It never slows the writers of a pool.
    /// </summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public bool MemoryGuard { get; set; } = true;

    /// <summary>The policy when maxmemory is reached (maxmemory-policy).</summary>
    /// <value><see cref="RedisMaxMemoryPolicy.NoEviction"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisMaxMemoryPolicy MaxMemoryPolicy { get; set; }

    /// <summary>
    /// Allows changes that lose or evict keys. Such a change is refused at first, with a message that contains a
    /// consent code. Put that code here to allow that one change. <c>always</c> allows all such changes, for a cache.
    /// </summary>
    /// <value>Codes or always; none unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public List<string> AllowDataLoss { get; set; } = [];

    /// <summary>
    /// Directives of redis.conf that are tested to keep all keys: see docs/reference/directives.md. Many change without
    /// a restart. Other names are refused, and so are values that are known to lose keys.
    /// </summary>
    /// <value>Directives with their values; none unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public InputMap<string> Config { get; set; } = new();

    /// <summary>
    /// Any other directives of redis.conf, such as module directives. Setting or removing one may lose keys, and
    /// <c>status</c> names them. Directives that the component sets itself, and values that are known to lose keys, are
    /// refused here too.
    /// </summary>
    /// <value>Directives with their values; none unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public InputMap<string> UnsupportedConfig { get; set; } = new();

    /// <summary>Redis modules to load.</summary>
    /// <value>None unless set, even if the image contains modules.</value>
    [OnChange(ChangeKind.Restart)]
    public List<RedisModule> Modules { get; set; } = [];

    /// <summary>Fills the pool from a backup, once, before clients are let in.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisRestoreArgs? Restore { get; set; }

    internal ContainerResources EffectiveResources => Resources.OrServerDefaults();

    string IRedisServer.PoolName => Name;

    string IRedisServer.Prefix => RingValidation.Prefix(Name);

    bool IRedisServer.IsBehindTwemproxy => true;

    bool IRedisServer.HasReplicas => ReplicasPerShard > 0;
}

/// <summary>The method that selects a shard by the hash of a key.</summary>
public enum TwemproxyDistribution
{
    /// <summary>A ring of points. If a shard is added or removed, only its part of the keys moves.</summary>
    Ketama,

    /// <summary>The hash modulo the sum of the weights. If a shard is added or removed, nearly all keys move.</summary>
    Modula,
}

/// <summary>The reaction of a deployment to a change after which keys belong to other shards.</summary>
public enum TwemproxyRingChange
{
    /// <summary>
    /// The keys are moved while clients use them. Writes only wait for a moment, while the proxies switch to the new
    /// ring.
    /// </summary>
    Move,

    /// <summary>
    /// The proxies switch to the new ring, and keys that belong to other shards are lost. A warning shows how many.
    /// </summary>
    Remap,

    /// <summary>The change is refused before anything is modified.</summary>
    Refuse,
}
