using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The arguments of <see cref="SentinelDrain"/> and <see cref="SentinelTopology"/>: Redis servers and the Sentinels
/// that monitor them.
/// </summary>
internal sealed class SentinelTopologyArgs : ResourceArgs
{
    /// <summary>The name of the master in Sentinel.</summary>
    [Input("masterName", required: true), Identity]
    public Input<string> MasterName { get; set; } = null!;

    /// <summary>All declared Redis servers, two or more. The first one is the master of a new deployment.</summary>
    [Input("members", required: true)]
    public InputList<SentinelMemberArgs> Members { get; set; } = new();

    /// <summary>All declared Sentinels, an odd number of three or more.</summary>
    [Input("sentinels", required: true)]
    public InputList<SentinelMemberArgs> Sentinels { get; set; } = new();

    /// <summary>The number of Sentinels that must agree that the master has failed.</summary>
    /// <value>At least 2, and less than the number of Sentinels.</value>
    [Input("quorum", required: true)]
    public Input<int> Quorum { get; set; } = null!;

    /// <summary>The time without an answer after which a server counts as failed.</summary>
    /// <value>Milliseconds; unchanged in the Sentinels unless set.</value>
    [Input("downAfterMs")]
    public Input<int>? DownAfterMs { get; set; }

    /// <summary>The maximum duration of a failover before another is tried.</summary>
    /// <value>Milliseconds; unchanged in the Sentinels unless set.</value>
    [Input("failoverTimeoutMs")]
    public Input<int>? FailoverTimeoutMs { get; set; }

    /// <summary>The number of replicas that copy from a new master at the same time.</summary>
    /// <value>Unchanged in the Sentinels unless set.</value>
    [Input("parallelSyncs")]
    public Input<int>? ParallelSyncs { get; set; }

    /// <summary>The number of up-to-date replicas that a master needs to accept writes.</summary>
    /// <value>Less than the number of members; unchanged in the servers unless set.</value>
    [Input("minReplicas")]
    public Input<int>? MinReplicas { get; set; }

    /// <summary>The maximum lag of a replica that counts as up to date.</summary>
    /// <value>Seconds; unchanged in the servers unless set.</value>
    [Input("minReplicasMaxLagSeconds")]
    public Input<int>? MinReplicasMaxLagSeconds { get; set; }

    /// <summary>The password of the servers.</summary>
    /// <value>A secret; none unless set.</value>
    [Input("password"), Secret]
    public Input<string>? Password { get; set; }

    /// <summary>The ACL user of the provider's connections to the servers.</summary>
    /// <value>A name; the default user unless set.</value>
    [Input("username")]
    public Input<string>? Username { get; set; }

    /// <summary>The password of the Sentinels.</summary>
    /// <value>A secret; none unless set.</value>
    [Input("sentinelPassword"), Secret]
    public Input<string>? SentinelPassword { get; set; }

    /// <summary>The ACL user of the provider's connections to the Sentinels.</summary>
    /// <value>A name; the default user unless set.</value>
    [Input("sentinelUsername")]
    public Input<string>? SentinelUsername { get; set; }

    /// <summary>The Kubernetes cluster through which the pods are reached, and what to do with their claims.</summary>
    /// <value>Direct connections to host:port unless set.</value>
    [Input("kubernetes")]
    public Input<KubernetesTargetArgs>? Kubernetes { get; set; }

    /// <summary>The workloads of the servers. The topology is verified again when one changes.</summary>
    /// <value>"NAME@DIGEST", with the digest of the pod template.</value>
    [Input("workloads")]
    public InputList<string> Workloads { get; set; } = new();
}
