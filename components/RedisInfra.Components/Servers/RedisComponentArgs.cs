using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of all components with Redis servers.</summary>
public abstract class RedisComponentArgs : RedisInfraArgs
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

    /// <summary>Metrics and alerts for Prometheus.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisMonitoringArgs? Monitoring { get; set; }

    internal virtual bool HasDefaultUser => true;

    /// <summary>The arguments of the servers, which a twemproxy has for each of its pools.</summary>
    internal abstract IReadOnlyList<IRedisServer> Servers { get; }
}
