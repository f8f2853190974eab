namespace RedisInfra.Kubernetes;

/// <summary>The context that a <see cref="KubeTarget"/> resolves to.</summary>
/// <param name="Name">The context's name in the kubeconfig.</param>
/// <param name="Namespace">The namespace of objects that don't name one.</param>
/// <param name="Server">The API server's URL.</param>
public sealed record KubeContext(string Name, string Namespace, string Server)
{
    /// <summary>The cluster's whole entry in the kubeconfig as JSON, which also has its CA.</summary>
    public string Entry { get; init; } = "";
}
