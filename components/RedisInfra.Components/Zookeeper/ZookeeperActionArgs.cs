using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="ZookeeperDrain"/> and <see cref="ZookeeperTopology"/>.</summary>
internal sealed class ZookeeperActionArgs : ResourceArgs
{
    /// <summary>The name of the ensemble in messages.</summary>
    [Input("ensemble", required: true)]
    public Input<string> Ensemble { get; set; } = null!;

    /// <summary>
    /// The stable DNS names of the servers, server 1 first. Their number is odd, and the part before the first dot is
    /// the name of the pod.
    /// </summary>
    [Input("servers", required: true)]
    public InputList<string> Servers { get; set; } = new();

    /// <summary>The password of the user super. It is a secret.</summary>
    [Input("password", required: true), Secret]
    public Input<string> Password { get; set; } = null!;

    /// <summary>The Kubernetes cluster and namespace of the pods.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    // Null if nothing is added, so that the drain, which runs before the pods, doesn't change with the workloads.
    [Input("workloads")]
    private InputList<string>? _workloads;

    /// <summary>The workloads of the servers. The ensemble is verified again when one changes.</summary>
    /// <value>"NAME@DIGEST", with the digest of the pod template.</value>
    public InputList<string> Workloads
    {
        get => _workloads ??= new InputList<string>();
        set => _workloads = value;
    }
}
