using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of components whose Redis servers all have the same settings.</summary>
public abstract class RedisServerArgs : RedisComponentArgs, IRedisServer
{
    private protected RedisServerArgs()
    {
    }

    /// <summary>
    /// Where the servers keep their data. The kind of storage and its location can't be changed later, but PVCs can
    /// grow.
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

    /// <summary>Memory and CPU of each server.</summary>
    /// <value>At least 64Mi; 512Mi and 250m unless set.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    /// <summary>
    /// The percentage of the memory limit that data can use (maxmemory). With a higher share, a full server sustains
    /// fewer writes during a save.
    /// </summary>
    /// <value>Percent, 10 to 90; 45 unless set, or less below 384Mi, or with neither an AOF nor a replica.</value>
    [OnChange(ChangeKind.Live | ChangeKind.LosesData)]
    public Input<int>? MaxMemoryPercent { get; set; }

    /// <summary>
    /// Whether the agent keeps each server below its memory limit, by defragmenting the server and by slowing writers
    /// during a save. Without the guard, data gets about 35 % of the limit by default, and no writer is ever slowed.
    /// </summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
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
    /// Whether the default user can log in. If it can't, applications need one of
    /// <see cref="RedisComponentArgs.Users"/>, and the connection string contains the first of them.
    /// </summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool DefaultUser { get; set; } = true;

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

    /// <summary>Fills the deployment from a backup, once, before clients are let in.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisRestoreArgs? Restore { get; set; }

    internal ContainerResources EffectiveResources => Resources.OrServerDefaults();

    internal override IReadOnlyList<IRedisServer> Servers => [this];

    bool IRedisServer.IsBehindTwemproxy => IsShardOfPool;

    bool IRedisServer.HasReplicas => HasReplicas;

    int? IRedisServer.RequiredReplicas => RequiredReplicas;

    private protected virtual bool IsShardOfPool => false;

    private protected virtual bool HasReplicas => false;

    private protected virtual int? RequiredReplicas => null;
}
