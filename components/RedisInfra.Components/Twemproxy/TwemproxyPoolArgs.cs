using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="TwemproxyPool"/>.</summary>
public sealed class TwemproxyPoolArgs : ComponentArgs, IServerImage
{
    /// <summary>The pools of shards. All use the same proxies, each with its own port.</summary>
    /// <value>1 or more, with different names and ports; one with 3 shards unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public IReadOnlyList<TwemproxyRingArgs> Pools { get; set; } = [new()];

    /// <summary>The settings of the proxies.</summary>
    /// <value>2 proxies unless set.</value>
    public TwemproxyProxyArgs Proxy { get; set; } = new();

    /// <summary>
    /// Whether an even distribution over nodes or zones is required, separately for proxies and the shards of each
    /// pool.
    /// </summary>
    /// <value><see cref="RedisSpread.Preferred"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public RedisSpread Spread { get; set; } = RedisSpread.Preferred;

    /// <summary>The node label over whose values the pods are spread.</summary>
    /// <value>For example topology.kubernetes.io/zone; kubernetes.io/hostname unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> TopologyKey { get; set; } = "kubernetes.io/hostname";

    /// <summary>Redis or Valkey. A change is refused unless the new one can read the files of the old one.</summary>
    /// <value><see cref="RedisEngine.Redis"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public RedisEngine Engine { get; set; }

    /// <summary>The image of the shards, with Redis 7.0 or Valkey. Shards with replicas also need sh.</summary>
    /// <value>repository:tag, never latest; <see cref="Images.Redis"/> or <see cref="Images.Valkey"/> unless set.
    /// </value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> Image { get => field ?? Engine.DefaultImage(); set; }

    /// <summary>The agent beside each proxy, each Redis server and each Sentinel.</summary>
    /// <value>Microsoft's image of the .NET runtime with 64Mi unless set.</value>
    public RedisAgentArgs Agent { get; set; } = new();

    /// <summary>The password of the proxies and the shards. It is always treated as a secret.</summary>
    /// <value>16 or more characters, printable ASCII without space and comma; 32 random characters unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Password { get; set; }

    /// <summary>
    /// A password that is accepted, too. Set it to the old password when you change <see cref="Password"/>, and remove
    /// it when all applications use the new one.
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
    /// Any text. When it changes, all users that RedisInfra itself needs in this deployment get new
    /// passwords, for example because one has leaked. Nothing restarts.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? SystemUsersRevision { get; set; }

    /// <summary>
    /// Encryption between clients and proxies, at the same ports. Because twemproxy doesn't support TLS, HAProxy runs
    /// in front of it, and connections from proxies to shards aren't encrypted.
    /// </summary>
    /// <value>None unless set: connections aren't encrypted.</value>
    [OnChange(ChangeKind.Live)]
    public RedisTlsArgs? Tls { get; set; }

    /// <summary>The Service for clients, with a port for each pool.</summary>
    /// <value>ClusterIP unless set. A node port is only possible with a single pool.</value>
    public RedisServiceArgs Service { get; set; } = new();

    /// <summary>
    /// Metrics, alerts and a dashboard.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public MonitoringArgs? Monitoring { get; set; }

    /// <summary>Backups, and test restores of them. Each pool has its own.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisBackupArgs? Backups { get; set; }

    /// <summary>The DNS domain of the Kubernetes cluster.</summary>
    /// <value>cluster.local unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> ClusterDomain { get; set; } = "cluster.local";
}
