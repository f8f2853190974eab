using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The arguments of <see cref="RingDrain"/> and <see cref="RingTopology"/>: a ring of shards and its proxies.
/// </summary>
internal sealed class RingArgs : ResourceArgs
{
    /// <summary>
    /// The name of the pool for messages. The part after the last slash is its name in nutcracker.yml.
    /// </summary>
    [Input("pool", required: true)]
    public Input<string> Pool { get; set; } = null!;

    /// <summary>The name of the hash function in nutcracker.</summary>
    [Input("hash", required: true)]
    public Input<string> Hash { get; set; } = null!;

    /// <summary>The name of the distribution in nutcracker.</summary>
    [Input("distribution", required: true)]
    public Input<string> Distribution { get; set; } = null!;

    /// <summary>The two characters around the part of a key that is hashed.</summary>
    /// <value>None unless set.</value>
    [Input("hashTag")]
    public Input<string>? HashTag { get; set; }

    /// <summary>
    /// The shards in the format of nutcracker.yml: "host:port:weight name". The name is that of the pod.
    /// </summary>
    [Input("servers", required: true)]
    public InputList<string> Servers { get; set; } = new();

    /// <summary>The servers of shards with replicas, as "host:port,host:port" by shard.</summary>
    /// <value>None unless set: each shard is a single server.</value>
    [Input("members")]
    public InputMap<string> Members { get; set; } = new();

    /// <summary>
    /// The reaction to a change of the ring: "move", "remap" or "refuse" (see <see cref="TwemproxyRingChange"/>).
    /// </summary>
    [Input("onChange", required: true)]
    public Input<string> OnChange { get; set; } = null!;

    /// <summary>The password of all shards.</summary>
    /// <value>A secret; none unless set.</value>
    [Input("password"), Secret]
    public Input<string>? Password { get; set; }

    /// <summary>The ACL user.</summary>
    /// <value>A name; the default user unless set.</value>
    [Input("username")]
    public Input<string>? Username { get; set; }

    /// <summary>The Kubernetes cluster and namespace of shards and proxies.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The label selector of the proxies' pods.</summary>
    [Input("proxies", required: true)]
    public Input<string> Proxies { get; set; } = null!;

    // Null if nothing is added, so that the drain, which runs before the pods, doesn't change with the workloads.
    [Input("workloads")]
    private InputList<string>? _workloads;

    /// <summary>The workloads of the shards. The ring is verified again when one changes.</summary>
    /// <value>
    /// "NAME@DIGEST", with the digest of the pod template; none for shards with replicas, which are verified
    /// separately.
    /// </value>
    public InputList<string> Workloads
    {
        get => _workloads ??= new InputList<string>();
        set => _workloads = value;
    }
}
