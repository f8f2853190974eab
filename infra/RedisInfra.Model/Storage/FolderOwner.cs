namespace RedisInfra.Model.Storage;

/// <summary>The deployment that a data folder belongs to.</summary>
/// <param name="Cluster">The identity of its Kubernetes cluster (ADR 0021).</param>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Deployment">Its name.</param>
public sealed record FolderOwner(string Cluster, string Namespace, string Deployment);
