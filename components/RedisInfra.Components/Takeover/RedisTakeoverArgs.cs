using Pulumi;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>
/// The installation whose keys and clients a new deployment takes over, once. Set one of <see cref="Service"/>,
/// <see cref="Nodes"/>, <see cref="NutcrackerFile"/> and <see cref="Deployment"/>.
/// </summary>
public sealed class RedisTakeoverArgs : ResourceArgs
{
    /// <summary>
    /// A Service that leads to the old servers or their Sentinels. The other servers are discovered from there.
    /// </summary>
    /// <value>Its name; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Service { get; set; }

    /// <summary>
    /// Addresses of old servers or Sentinels. The other servers are discovered from there. Pods in the namespace are
    /// reached by tunnels, and other hosts from the machine that runs the update.
    /// </summary>
    /// <value>host:port; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputList<string> Nodes { get; set; } = new();

    /// <summary>A nutcracker.yml with the old servers.</summary>
    /// <value>A path, relative to the project; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? NutcrackerFile { get; set; }

    /// <summary>
    /// The RedisInfra deployment to take over. You don't have to give a password or TLS settings for it.
    /// </summary>
    /// <value>Its name; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Deployment { get; set; }

    /// <summary>The namespace of the source, which is the Redis that is taken over.</summary>
    /// <value>The namespace of this deployment unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Namespace { get; set; }

    /// <summary>The twemproxy pool to take over from the nutcracker.yml or from the other deployment.</summary>
    /// <value>Its name; the only pool unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Pool { get; set; }

    /// <summary>The master that the old Sentinels watch.</summary>
    /// <value>Its name; the only master unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? MasterName { get; set; }

    /// <summary>The ACL user that reads the old servers. It needs ACL permissions for all keys and commands.</summary>
    /// <value>The default user unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? User { get; set; }

    /// <summary>The password of the ACL user that reads the old servers. It is always treated as a secret.</summary>
    /// <value>The declared password of this deployment unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Password { get; set; }

    /// <summary>The password of the old Sentinels, if it differs from the password of the old servers.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? SentinelPassword { get; set; }

    /// <summary>Whether the source uses TLS with a certificate that the system trusts.</summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool Tls { get; set; }

    /// <summary>
    /// A Secret in the namespace of the source with its CA in ca.crt. If it has tls.crt and tls.key, they are presented
    /// to servers that ask. It implies TLS.
    /// </summary>
    /// <value>Its name; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? TlsSecretName { get; set; }

    /// <summary>
    /// Copies and compares all keys, and then deletes the copies. Nothing changes at the source or for clients. Each
    /// update repeats the rehearsal.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool Rehearse { get; set; }

    /// <summary>
    /// Declares that no client writes during the update. This is required if the source blocks CONFIG, CLIENT PAUSE,
    /// CLIENT KILL or CLIENT TRACKING.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool WritersStopped { get; set; }

    /// <summary>
    /// Allows a takeover even though some clients will only work again after you have changed them. The preview lists
    /// the changes.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool AllowClientChanges { get; set; }

    /// <summary>
    /// The longest time for which writes may be paused while the clients are switched to this deployment.
    /// </summary>
    /// <value>1 s to 60 s; 2 s unless set.</value>
    [OnChange(ChangeKind.Live)]
    public TimeSpan MaxPause { get; set; } = TakeoverRequest.UsualPause;
}
