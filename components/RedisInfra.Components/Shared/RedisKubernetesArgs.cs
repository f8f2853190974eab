using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The Kubernetes cluster in which the redisinfra provider writes passwords and files, and connects to the servers. A
/// component with its own Kubernetes provider needs these settings, with the same values as that provider.
/// </summary>
public sealed class RedisKubernetesArgs : ResourceArgs
{
    /// <summary>The context of the kubeconfig.</summary>
    /// <value>A name; the current context unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public Input<string>? Context { get; set; }

    /// <summary>The kubeconfig.</summary>
    /// <value>A path or the content, which is stored as a secret; KUBECONFIG or ~/.kube/config unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public Input<string>? Kubeconfig { get; set; }
}
