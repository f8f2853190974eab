using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of all components with Redis.</summary>
public abstract class RedisComponentArgs : ComponentArgs
{
    private protected RedisComponentArgs()
    {
    }

    /// <summary>
    /// Redis or Valkey. A change is refused unless the new engine can read the files of the old engine.
    /// </summary>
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

    /// <summary>The password of the default user. It is always treated as a secret.</summary>
    /// <value>16 or more characters, printable ASCII without space and comma; 32 random characters unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Password { get; set; }

    internal override Input<string>? DeclaredPassword => Password;

    /// <summary>
    /// A second password that is accepted for the default user. Set it to the old password when you change
    /// <see cref="Password"/>, and remove it when all applications use the new password.
    /// </summary>
    /// <value>None unless set: the update withdraws the old password, and closes the connections.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? PreviousPassword { get; set; }

    /// <summary>
    /// ACL users. An entry with the name default sets the rules of the default user, and twemproxy has no other user.
    /// Changes of users, passwords and rules restart nothing, unless a user gets or loses a Secret for its password.
    /// </summary>
    /// <value>At most 100; none unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public List<RedisUserArgs> Users { get; set; } = [];

    /// <summary>Annotations of the binding Secrets, such as those for a tool that copies them elsewhere.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> BindingAnnotations { get; set; } = new();

    /// <summary>
    /// Allows declared passwords with fewer than 16 characters, for clients that can't change. If the password of the
    /// default user is empty, clients don't log in at all. Every preview then warns.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public bool AllowWeakPasswords { get; set; }

    /// <summary>
    /// Any string. When it changes, all users that RedisInfra itself needs in this deployment get new passwords, for
    /// example because a password has leaked. Nothing restarts.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? SystemUsersRevision { get; set; }

    /// <summary>
    /// Encryption with TLS. It can be switched on and off while clients use the servers: first both ports are open,
    /// then servers use the new port among themselves, and finally the old port is closed. Twemproxy has no TLS:
    /// HAProxy runs in front of it, at the same ports, and connections from proxies to shards aren't encrypted.
    /// </summary>
    /// <value>None unless set: connections aren't encrypted.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public RedisTlsArgs? Tls { get; set; }

    /// <summary>Metrics, alerts and a dashboard.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public MonitoringArgs? Monitoring { get; set; }

    /// <summary>
    /// Scheduled backups, and test restores that check these backups. Each pool of twemproxy has its own backups.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisBackupArgs? Backups { get; set; }

    /// <summary>
    /// Copies the keys of a running installation, and then switches its clients to this deployment, which must be new
    /// or empty. During the takeover, a twemproxy deployment can have only one pool.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisTakeoverArgs? Takeover { get; set; }

    /// <summary>
    /// The names of additional Services that lead to this deployment. A takeover points existing Services with these
    /// names at this deployment, and missing Services are created. A Service in another namespace is a DNS alias.
    /// </summary>
    /// <value>name or namespace/name; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public List<string> ServiceAliases { get; set; } = [];

    /// <summary>
    /// Set this when another deployment takes over this deployment and its Services for clients. Updates then no longer
    /// change these Services, and the Services stay when this deployment is removed.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public bool KeepServices { get; set; }

    /// <summary>The arguments of the servers, which a twemproxy has for each of its pools.</summary>
    internal abstract IReadOnlyList<IRedisServer> Servers { get; }
}
