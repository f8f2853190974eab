namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Opens clusters.</summary>
internal interface IClusterSource
{
    /// <summary>
    /// The namespace of objects that name none: the configured one, else the context's, else "default". Doesn't ask the
    /// cluster, so that a preview without it gets the same result.
    /// </summary>
    Task<string> NamespaceAsync(KubernetesSettings settings, CancellationToken cancellationToken);

    /// <summary>
    /// The cluster's entry in the kubeconfig; null when the configuration doesn't determine it.
    /// </summary>
    Task<string?> EntryAsync(KubernetesSettings settings, CancellationToken cancellationToken);

    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">No cluster answers, or it refuses the
    /// credentials.</exception>
    Task<ICluster> OpenAsync(KubernetesSettings settings, CancellationToken cancellationToken);
}
