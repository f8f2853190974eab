using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="ZookeeperEnsemble"/>.</summary>
public sealed class ZookeeperEnsembleArgs : RedisInfraArgs
{
    /// <summary>The number of servers that vote. It is changed one server at a time.</summary>
    /// <value>1, 3, 5, 7 or 9; 3 unless set, which tolerates one failure.</value>
    [OnChange(ChangeKind.Live)]
    public int Servers { get; set; } = ZookeeperDefaults.Servers;

    /// <summary>
    /// The storage of each server's snapshots and configuration. The kind of storage and its location can't be changed
    /// later, but PVCs can grow.
    /// </summary>
    /// <value>8Gi PVCs of the default storage class unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public RedisStorage Storage { get; set; } = new RedisStorage.Claims();

    /// <summary>
    /// The storage of each server's transaction log. Every write waits for this disk. The kind of storage and its
    /// location can't be changed later, but PVCs can grow.
    /// </summary>
    /// <value>
    /// A separate volume like <see cref="Storage"/> unless set. On a shared NFS export, it is a separate folder.
    /// </value>
    [OnChange(ChangeKind.Refused)]
    public RedisStorage? LogStorage { get; set; }

    /// <summary>
    /// Allows a change that loses data. Such a change is refused at first, with a message that contains a consent code.
    /// Put that code here to allow that one change.
    /// </summary>
    /// <value>Consent codes; none unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public List<string> AllowDataLoss { get; set; } = [];

    /// <summary>
    /// The image, with ZooKeeper 3.6 or newer, java and sh. zkServer.sh must be on the PATH, like in the official
    /// image, or CLASSPATH must be set.
    /// </summary>
    /// <value>repository:tag, never latest; <see cref="Images.Zookeeper"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> Image { get; set; } = Images.Zookeeper;

    /// <summary>Memory and CPU of each server.</summary>
    /// <value>At least 256Mi; 1Gi and 250m unless set.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    internal ContainerResources EffectiveResources => Resources.OrDefaults("1Gi", "250m");

    /// <summary>The percentage of the memory limit for the Java heap, which contains all znodes.</summary>
    /// <value>Percent, 20 to 80; 60 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int HeapPercent { get; set; } = ZookeeperDefaults.HeapPercent;

    /// <summary>
    /// The password of the user <c>super</c>, which can change the voting servers. Clients don't need it. It is always
    /// treated as a secret.
    /// </summary>
    /// <value>16 or more characters, printable ASCII without space and comma; 32 random characters unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string>? Password { get; set; }

    internal override Input<string>? DeclaredPassword => Password;

    /// <summary>
    /// Encryption with TLS, for clients at port 2182, and among the servers. Changes restart the pods one after
    /// another. With <see cref="RedisTlsArgs.PlainText"/>, clients can also use port 2181, and servers accept TLS from
    /// one another, but don't use it yet: set this option first when you switch TLS on or off.
    /// </summary>
    /// <value>None unless set: connections aren't encrypted.</value>
    [OnChange(ChangeKind.Restart)]
    public RedisTlsArgs? Tls { get; set; }

    /// <summary>
    /// Additional settings of zoo.cfg. Settings that the component makes itself are refused. Options of Java go into
    /// the pod's environment variable JVMFLAGS.
    /// </summary>
    /// <value>Keys with their values; none unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public InputMap<string> Config { get; set; } = new();

    /// <summary>Whether each server provides metrics for Prometheus on port 7000.</summary>
    /// <value>false unless set. The image must contain ZooKeeper's Prometheus provider, like the official one.</value>
    [OnChange(ChangeKind.Restart)]
    public bool Metrics { get; set; }

    /// <summary>
    /// Alerts for Prometheus. ZooKeeper serves its own metrics, so no exporter runs, and the exporter's image and
    /// resources are ignored.
    /// </summary>
    /// <value>None unless set. It also enables <see cref="Metrics"/>.</value>
    [OnChange(ChangeKind.Restart)]
    public RedisMonitoringArgs? Monitoring { get; set; }

    /// <summary>The Service for clients.</summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs Service { get; set; } = new();

    /// <summary>
    /// The type of an additional Service for each server, for clients that need the addresses of all servers.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisServiceType? ServerServices { get; set; }

    /// <summary>The node ports of the Services for the individual servers, beginning with server 1.</summary>
    /// <value>One for each server, 30000 to 32767; chosen by Kubernetes unless set.</value>
    [OnChange(ChangeKind.Live)]
    public List<int> ServerNodePorts { get; set; } = [];

    /// <summary>
    /// The DNS domain of the Kubernetes cluster. It can't be changed later, because servers know each other by their
    /// DNS names.
    /// </summary>
    /// <value>cluster.local unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public override Input<string> ClusterDomain { get; set; } = "cluster.local";

    internal override int GraceSeconds => ZookeeperDefaults.GraceSeconds;
}
