using System.Collections.Immutable;
using System.Text.Json.Serialization;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>Which pods of a deployment stand in for each other, and which failures they have to survive.</summary>
/// <param name="Deployment">The name of the deployment.</param>
public sealed record Redundancy(string Deployment, FaultTolerance FaultTolerance, ImmutableArray<DeclaredGroup> Groups)
{
    /// <summary>Whether <c>up</c> and the agents spread the masters. Only a Redis Cluster sets this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SpreadsMasters { get; init; }

    /// <summary>
    /// Whether a group is meant to survive a failure. Proxies only count if some data behind them has replicas.
    /// </summary>
    public bool IsRedundant(DeclaredGroup group) =>
        group is { Kind: GroupKind.Proxies, Copies: > 1 } ? Groups.Any(other => other.HasReplicas) : group.HasReplicas;

    /// <summary>Whether the deployment is declared to survive the loss of any one node, or of any one zone.</summary>
    public bool MustSurvive(FailureDomainKind kind) => FaultTolerance switch
    {
        FaultTolerance.Zone => true,
        FaultTolerance.Node => kind == FailureDomainKind.Node,
        _ => false,
    };
}
