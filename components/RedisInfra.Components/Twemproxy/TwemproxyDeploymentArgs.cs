using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="TwemproxyDeployment"/>.</summary>
public sealed class TwemproxyDeploymentArgs : RedisInfraArgs
{
    /// <summary>
    /// The Redis servers by their names, such as <see cref="RedisStatefulSet.Servers"/>. The names and the weights
    /// decide which server has a key. A change rolls the proxies, moves no keys, and needs consent.
    /// </summary>
    /// <value>
    /// 1 to 1000 entries "host:port" or "host:port:weight", each with a full DNS name or an IPv4 address. The servers
    /// must accept connections without TLS.
    /// </value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public InputMap<string> Servers { get; set; } = [];

    /// <summary>
    /// The password of the default user, which all servers must share. Clients use it at the proxies, too. Set either
    /// this or <see cref="RedisInfraArgs.PasswordSecret"/>. It is always treated as a secret.
    /// </summary>
    /// <value>Printable ASCII without space and comma; empty for servers without a password.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Password { get; set; }

    /// <summary>
    /// The port for clients, and how keys are distributed. Another hash, hash tag or distribution needs consent, like
    /// other <see cref="Servers"/>.
    /// </summary>
    /// <value>Port 22121, fnv1a_64 and ketama unless set.</value>
    public TwemproxyRingArgs Ring { get; set; } = new();

    /// <summary>The settings of the proxies.</summary>
    /// <value>2 proxies unless set.</value>
    public TwemproxyProxyArgs Proxy { get; set; } = new();

    /// <summary>The Service for clients.</summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs Service { get; set; } = new();

    /// <summary>Metrics and alerts of the proxies.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisMonitoringArgs? Monitoring { get; set; }

    /// <summary>Whether the keys can be computed again. The ring may then change without consent.</summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public bool Cache { get; set; }

    /// <summary>
    /// Allows a change of the ring. Such a change is refused at first, with a message that contains a consent code. Put
    /// that code here to allow that one change.
    /// </summary>
    /// <value>Consent codes; none unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public List<string> AllowDataLoss { get; set; } = [];

    internal override Input<string>? DeclaredPassword => Password;

    internal override int GraceSeconds => TwemproxyDefaults.ProxyGraceSeconds;
}
