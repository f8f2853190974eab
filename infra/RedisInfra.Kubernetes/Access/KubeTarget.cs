using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes;

/// <summary>
/// A cluster as a user names it. Omitted values have kubectl's defaults: KUBECONFIG or ~/.kube/config, its current
/// context, and that context's namespace.
/// </summary>
/// <param name="Kubeconfig">A path, several separated as in KUBECONFIG, or the text of a kubeconfig.</param>
/// <param name="Context">A context of the kubeconfig.</param>
/// <param name="Namespace">The namespace of objects that don't name one.</param>
public sealed record KubeTarget(string? Kubeconfig = null, string? Context = null, string? Namespace = null)
{
    /// <summary>
    /// The identity that the cluster must have (<see cref="IKubeClient.IdentityAsync"/>). Connecting fails if the
    /// cluster has another identity. Null accepts any cluster.
    /// </summary>
    public string? Identity { get; init; }

    /// <summary>Resolves the target. Reads only the kubeconfig and doesn't connect to the cluster.</summary>
    /// <exception cref="DiagnosticException">
    /// RI4002 or RI4003: no kubeconfig, or no such context.
    /// </exception>
    public async Task<KubeContext> ResolveAsync(CancellationToken cancellationToken) =>
        (await KubeconfigEntry.FindAsync(this, cancellationToken)).Context;

    /// <summary>Null without a usable kubeconfig. The step that needs the cluster reports what is wrong.</summary>
    public async Task<KubeContext?> TryResolveAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await ResolveAsync(cancellationToken);
        }
        catch (DiagnosticException)
        {
            return null;
        }
    }
}

/// <summary>The context that a <see cref="KubeTarget"/> resolves to.</summary>
/// <param name="Name">The context's name in the kubeconfig.</param>
/// <param name="Namespace">The namespace of objects that don't name one.</param>
/// <param name="Server">The API server's URL.</param>
public sealed record KubeContext(string Name, string Namespace, string Server)
{
    /// <summary>The cluster's whole entry in the kubeconfig as JSON, which also has its CA.</summary>
    public string Entry { get; init; } = "";
}
