namespace RedisInfra.Model.Preflight;

/// <summary>A check that a component stays in one Kubernetes cluster.</summary>
/// <param name="Subject">The component in messages.</param>
public sealed record ClusterIdentityCheckSpec(string Subject)
{
    /// <summary>The name of a ConfigMap that the Kubernetes provider has created; null for none.</summary>
    public string? Mark { get; init; }

    /// <summary>The uid of that ConfigMap.</summary>
    public string? MarkUid { get; init; }
}
