using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="ClusterDrain"/>.</summary>
internal sealed class ClusterDrainArgs : ResourceArgs
{
    /// <summary>The name of the Redis Cluster, for messages and the id of the resource.</summary>
    [Input("clusterName", required: true), Identity]
    public Input<string> ClusterName { get; set; } = null!;

    /// <summary>All declared members. Members of the last deployment that aren't in this list are removed.</summary>
    [Input("members", required: true)]
    public InputList<ClusterMemberArgs> Members { get; set; } = new();

    /// <summary>
    /// Whether existing members keep their shards, and only new members, or members without a place in their shard, are
    /// assigned to one. Use this if the names of members don't show their shards, like those of pods in a single
    /// StatefulSet. Then use <see cref="ClusterDrain.Members"/> as the members of a <see cref="ClusterTopology"/>.
    /// </summary>
    /// <value>false unless set.</value>
    [Input("keepsShards")]
    public Input<bool>? KeepsShards { get; set; }

    /// <summary>The password.</summary>
    /// <value>A secret; none unless set.</value>
    [Input("password"), Secret]
    public Input<string>? Password { get; set; }

    /// <summary>The ACL user.</summary>
    /// <value>A name; the default user unless set.</value>
    [Input("username")]
    public Input<string>? Username { get; set; }

    /// <summary>The Kubernetes cluster through which the members are reached.</summary>
    /// <value>Direct connections to host:port unless set.</value>
    [Input("kubernetes")]
    public Input<KubernetesTargetArgs>? Kubernetes { get; set; }
}
