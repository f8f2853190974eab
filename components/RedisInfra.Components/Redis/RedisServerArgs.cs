using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of components whose Redis servers all have the same settings.</summary>
public abstract class RedisServerArgs : ComponentArgs, IRedisServer, IServerImage
{
    /// <summary>Redis or Valkey. A change is refused unless the new one can read the files of the old one.</summary>
    /// <value><see cref="RedisEngine.Redis"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public RedisEngine Engine { get; set; }

    /// <summary>
    /// The image, with Redis 7.0, Valkey 7.2 or a newer version. Sentinel also needs sh, and Redis
    /// 7.0.6 or newer, which resolves the DNS names of servers again when their addresses change.
    /// </summary>
    /// <value>repository:tag, never latest; <see cref="Images.Redis"/> or <see cref="Images.Valkey"/> unless set.
    /// </value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> Image { get => field ?? Engine.DefaultImage(); set; }

    /// <summary>The storage of the data.</summary>
    /// <value>8Gi claims of the default storage class unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public RedisStorage Storage { get; set; } = new RedisStorage.Claims();

    /// <summary>
    /// The data that is written to the storage, which decides what a crash can lose. Saved data is kept when this
    /// changes.
    /// </summary>
    /// <value>An append-only file, synced every second, and snapshots unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public RedisPersistence Persistence { get; set; } = new();

    /// <summary>Memory and CPU of each server.</summary>
    /// <value>512Mi and 250m unless set.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    /// <summary>The agent beside each server and each Sentinel.</summary>
    /// <value>Microsoft's image of the .NET runtime with 64Mi unless set.</value>
    public RedisAgentArgs Agent { get; set; } = new();

    /// <summary>The percentage of the memory limit that data can use (maxmemory).</summary>
    /// <value>Percent, 10 to 90; the share in the memory budget unless set, 35 for 512Mi.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public Input<int>? MaxMemoryPercent { get; set; }

    /// <summary>The policy when maxmemory is reached (maxmemory-policy).</summary>
    /// <value>A policy of redis.conf; noeviction unless set: writes fail, and no key is evicted.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string> MaxMemoryPolicy { get; set; } = "noeviction";

    /// <summary>
    /// Allows changes that lose or evict keys. They are refused otherwise, and the refusal names the code that allows
    /// exactly that change. <c>always</c> allows all of them, for a cache.
    /// </summary>
    /// <value>Codes or always, separated by commas; none unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public string? AllowDataLoss { get; set; }

    /// <summary>The password of the default user. It is always treated as a secret.</summary>
    /// <value>16 or more characters, printable ASCII without space and comma; 32 random characters unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Password { get; set; }

    /// <summary>
    /// A password of the default user that is accepted, too. Set it to the old password when you change
    /// <see cref="Password"/>, and remove it when all applications use the new one.
    /// </summary>
    /// <value>None unless set: the old password is refused at the end of the update.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? PreviousPassword { get; set; }

    /// <summary>
    /// Allows declared passwords with fewer than 16 characters, for clients that can't change. If the password of the
    /// default user is empty, clients don't log in at all. Every preview then warns.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public bool AllowWeakPassword { get; set; }

    /// <summary>
    /// Whether the default user can log in. It may do everything. If it can't, applications need one of
    /// <see cref="Users"/>, and the connection string contains the first of them.
    /// </summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool DefaultUser { get; set; } = true;

    /// <summary>ACL users. Changes of users, passwords and rules restart nothing.</summary>
    /// <value>At most 100; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public IReadOnlyList<RedisUserArgs> Users { get; set; } = [];

    /// <summary>
    /// Any text. When it changes, all users that RedisInfra itself needs in this deployment get new
    /// passwords, for example because one has leaked. Nothing restarts.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? SystemUsersRevision { get; set; }

    /// <summary>
    /// Encryption with TLS. It can be switched on and off while clients use the servers: first both ports are open,
    /// then servers use the new one among themselves, and at last the old one is closed.
    /// </summary>
    /// <value>None unless set: connections aren't encrypted.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public RedisTlsArgs? Tls { get; set; }

    /// <summary>
    /// Additional directives of redis.conf. Most change without a restart. Directives that the component sets itself
    /// are refused.
    /// </summary>
    /// <value>Directives with their values; none unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public InputMap<string> Config { get; set; } = new();

    /// <summary>Redis modules to load.</summary>
    /// <value>None unless set, except the modules in the official images of Redis 8.</value>
    [OnChange(ChangeKind.Restart)]
    public IReadOnlyList<RedisModule> Modules { get; set; } = [];

    /// <summary>Metrics, alerts and a dashboard.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public MonitoringArgs? Monitoring { get; set; }

    /// <summary>Backups, and test restores of them.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisBackupArgs? Backups { get; set; }

    /// <summary>Fills the deployment from a backup, once, before clients are let in. It must be new or empty.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisRestoreArgs? Restore { get; set; }
}
