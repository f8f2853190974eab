using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>The plan for removing members.</summary>
/// <param name="Removal">The steps, or why there are none.</param>
/// <param name="Moves">The moves of slots after the switchovers; balanced if nothing moves.</param>
/// <param name="Fingerprint">The digest of the masters that own slots:
/// <see cref="ClusterFingerprint.OfOwners"/>.</param>
public sealed record DrainPlan(RemovalResult Removal, RebalanceResult Moves, string Fingerprint)
{
    /// <summary>Whether a member didn't answer, so that planning again at once is useless.</summary>
    public bool IsUnreachable { get; init; }

    /// <summary>The reasons for a refusal; empty if there is none.</summary>
    public ImmutableArray<Diagnostic> Refusals
    {
        get
        {
            var ofRemoval = Removal is RemovalResult.Refused removal ? removal.Diagnostics : [];
            var ofMoves = Moves is RebalanceResult.Refused moves ? moves.Diagnostics : [];
            return [.. ofRemoval.Concat(ofMoves).DistinctBy(finding => finding.ToString())];
        }
    }
}
