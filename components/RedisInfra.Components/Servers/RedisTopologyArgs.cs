using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of all topologies with Redis.</summary>
public abstract class RedisTopologyArgs : RedisComponentArgs
{
    private protected RedisTopologyArgs()
    {
    }

    /// <summary>Annotations of the binding Secrets, such as those for a tool that copies them elsewhere.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> BindingAnnotations { get; set; } = new();

    /// <summary>
    /// Encryption with TLS. It can be switched on and off while clients use the servers: first both ports are open,
    /// then servers use the new port among themselves, and finally the old port is closed. Twemproxy has no TLS:
    /// HAProxy runs in front of it, at the same ports, and connections from proxies to shards aren't encrypted.
    /// </summary>
    /// <value>None unless set: connections aren't encrypted.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public RedisTlsArgs? Tls { get; set; }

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
    /// The name of a deployment that was taken over also keeps its Secrets for applications.
    /// </summary>
    /// <value>name or namespace/name; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public List<string> ServiceAliases { get; set; } = [];

    /// <summary>
    /// Set this before another deployment takes over this deployment and its Services for clients. Updates then no
    /// longer change these Services, and the Services stay when this deployment is removed.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool KeepServices { get; set; }
}
