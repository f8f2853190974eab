namespace RedisInfra.Contract.Storage;

/// <summary>The deployment that a data folder belongs to.</summary>
/// <param name="Cluster">The identity of the deployment's Kubernetes cluster (ADR 0021).</param>
public sealed record FolderOwner(string Cluster, string Namespace, string Deployment);
