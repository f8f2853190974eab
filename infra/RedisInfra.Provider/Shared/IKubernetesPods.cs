using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The parts of Kubernetes that the provider needs: tunnels to pods, their agents, their IPs, and PVCs.
/// </summary>
internal interface IKubernetesPods : IAsyncDisposable
{
    /// <summary>A tunnel to a pod's port.</summary>
    Task<Stream> TunnelAsync(string pod, int port, CancellationToken cancellationToken);

    /// <summary>The IPs of the namespace's pods by name; "" for a pod that has none yet.</summary>
    Task<IReadOnlyDictionary<string, string>> PodIpsAsync(CancellationToken cancellationToken);

    /// <summary>The pods that the selector matches.</summary>
    Task<IReadOnlyList<PodState>> PodsAsync(string selector, CancellationToken cancellationToken);

    /// <summary>The pods that the selector matches, and that are absent because of their nodes.</summary>
    Task<IReadOnlyList<AbsentPod>> AbsentAsync(string selector, CancellationToken cancellationToken);

    /// <summary>Asks the agent in a pod.</summary>
    /// <exception cref="IOException">It doesn't answer.</exception>
    Task<AgentReply> CallAsync(PodAgent agent, AgentCall call, CancellationToken cancellationToken);

    /// <summary>
    /// Makes the kubelet write the current content of Secrets into a pod now, instead of within two minutes.
    /// </summary>
    /// <param name="mark">
    /// A string that is different each time. It is written to an annotation, because any change of the pod makes the
    /// kubelet refresh its volumes.
    /// </param>
    Task RefreshAsync(string pod, string mark, CancellationToken cancellationToken);

    /// <summary>The entries of a Secret as strings; empty if the Secret doesn't exist.</summary>
    Task<IReadOnlyDictionary<string, string>> SecretAsync(string name, CancellationToken cancellationToken);

    /// <summary>The names of the StatefulSets that the selector matches.</summary>
    Task<IReadOnlyList<string>> WorkloadsAsync(string selector, CancellationToken cancellationToken);

    /// <summary>The names of the PVCs that the selector matches.</summary>
    Task<IReadOnlyList<string>> ListPvcsAsync(string selector, CancellationToken cancellationToken);

    /// <summary>Deletes a PVC, if it exists. Kubernetes removes it when no pod uses it any more.</summary>
    Task DeletePvcAsync(string name, CancellationToken cancellationToken);
}
