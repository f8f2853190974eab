using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="ClusterTopology"/>.</summary>
internal sealed class ClusterTopologyArgs : ResourceArgs
{
    /// <summary>The name of the Redis Cluster, for messages and the id of the resource.</summary>
    [Input("clusterName", required: true), Identity]
    public Input<string> ClusterName { get; set; } = null!;

    /// <summary>All members.</summary>
    [Input("members", required: true)]
    public InputList<ClusterMemberArgs> Members { get; set; } = new();

    /// <summary>The password.</summary>
    /// <value>A secret; none unless set.</value>
    [Input("password"), Secret]
    public Input<string>? Password { get; set; }

    /// <summary>The ACL user.</summary>
    /// <value>A name; the default user unless set.</value>
    [Input("username")]
    public Input<string>? Username { get; set; }

    /// <summary>
    /// The cluster-node-timeout of the members. It is reduced while the cluster is formed, and then restored.
    /// </summary>
    /// <value>Milliseconds; read from the members unless set.</value>
    [Input("nodeTimeoutMs")]
    public Input<int>? NodeTimeoutMs { get; set; }

    /// <summary>
    /// The Kubernetes cluster through which the members are reached, and what to do with their claims.
    /// </summary>
    /// <value>Direct connections to host:port unless set.</value>
    [Input("kubernetes")]
    public Input<KubernetesTargetArgs>? Kubernetes { get; set; }

    /// <summary>The workloads of the members. The topology is verified again when one changes.</summary>
    /// <value>"NAME@DIGEST", with the digest of the pod template.</value>
    [Input("workloads")]
    public InputList<string> Workloads { get; set; } = new();
}
