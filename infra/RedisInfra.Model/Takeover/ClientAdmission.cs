namespace RedisInfra.Model.Takeover;

/// <summary>The clients that the NetworkPolicies of a deployment admit.</summary>
/// <param name="Pods">The admitted pods.</param>
/// <param name="Cidrs">The admitted networks.</param>
public sealed record ClientAdmission(IReadOnlyList<AdmittedPods> Pods, IReadOnlyList<string> Cidrs)
{
    /// <summary>Whether the Service for writes admits everyone. Clients of Sentinels bypass that Service.</summary>
    public bool IsServiceOpen { get; init; }
}
