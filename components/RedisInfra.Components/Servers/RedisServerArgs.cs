using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The settings of Redis servers and their data, in every component and in each twemproxy pool. Stack files and other
/// languages have these settings directly in the deployment or the pool.
/// </summary>
public sealed class RedisServerArgs : ResourceArgs
{
    /// <summary>
    /// Where the servers keep their data. The kind of storage and its location can't be changed later, but PVCs can
    /// grow.
    /// </summary>
    /// <value>8Gi PVCs of the default storage class unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public RedisStorage Storage { get; set; } = new RedisStorage.Claims();

    /// <summary>
    /// Whether Redis writes an append-only file, snapshots, both or neither, which decides what a crash can lose. Saved
    /// data is kept when this setting changes.
    /// </summary>
    /// <value>An append-only file that is synced every second unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public RedisPersistence Persistence { get; set; } = new();

    /// <summary>Memory and CPU of each server.</summary>
    /// <value>At least 64Mi; 512Mi and 250m unless set.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    /// <summary>
    /// The percentage of the memory limit that data can use (maxmemory). With a higher share, a full server sustains
    /// fewer writes during a save.
    /// </summary>
    /// <value>
    /// Percent, 10 to 90; 45 unless set, or less below 384Mi, behind twemproxy, or with neither an AOF nor a replica.
    /// </value>
    [OnChange(ChangeKind.Live | ChangeKind.LosesData)]
    public int? MaxMemoryPercent { get; set; }

    /// <summary>
    /// Whether the agent keeps each server below its memory limit, by defragmenting the server and by slowing writers
    /// during a save. Without the guard, data gets about 35 % of the limit by default, and no writer is ever slowed.
    /// Behind twemproxy, the agent gives up a save instead of slowing writers.
    /// </summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public bool MemoryGuard { get; set; } = true;

    /// <summary>The policy when maxmemory is reached (maxmemory-policy).</summary>
    /// <value><see cref="RedisMaxMemoryPolicy.NoEviction"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisMaxMemoryPolicy MaxMemoryPolicy { get; set; }

    /// <summary>
    /// Whether the keys can be computed again. Every update may then lose or evict keys without asking for consent,
    /// and a failover also elects a replica that is far behind.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool Cache { get; set; }

    /// <summary>
    /// Allows a change that loses or evicts keys. Such a change is refused at first, with a message that contains a
    /// consent code. Put that code here to allow that one change.
    /// </summary>
    /// <value>Consent codes; none unless set.</value>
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

    /// <summary>Fills the servers from a backup, once, before clients are let in.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisRestoreArgs? Restore { get; set; }

    internal ContainerResources EffectiveResources => Resources.OrServerDefaults();

    /// <summary>Whether the data is gone once these servers are deleted. Files on NFS are never deleted.</summary>
    internal bool LosesDataWhenDeleted => Persistence.IsNone
        || Storage is RedisStorage.Ephemeral or RedisStorage.Claims { RetentionPolicy: RedisRetentionPolicy.Delete };

    internal string? AllowedLosses => Inputs.AllowedLosses(AllowDataLoss, Cache);
}
