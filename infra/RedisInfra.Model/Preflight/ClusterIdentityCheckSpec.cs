namespace RedisInfra.Model.Preflight;

/// <summary>The proof that both providers of a component use the same Kubernetes cluster.</summary>
/// <param name="Subject">The component in messages: <c>RedisCluster "cache"</c>.</param>
/// <param name="Mark">The name of a ConfigMap that the Kubernetes provider has created.</param>
/// <param name="MarkUid">The UID that the Kubernetes provider has seen.</param>
public sealed record ClusterIdentityCheckSpec(string Subject, string Mark, string MarkUid);
