using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Model.Health.Rules;

/// <summary>A deployment with replicas survives the loss of any one node or zone, where its pods are now.</summary>
internal static class PlacementRules
{
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        if (PlacementFindings.For(context) is { } placement)
            return placement.Check();

        // A preview doesn't read the servers' topology, and leaves unsettled roles to the resource Topology.
        if (context.Declaration.Redundancy is not { } redundancy || context.Observation.Topologies.IsEmpty)
            return [];
        var unsettled = HealthErrors.ServerUnchecked.At(
            redundancy.Deployment,
            "Pods or roles were changing, so it isn't known what the failure of a node or zone would do.",
            remedy: "Check again. If it doesn't pass, run `redisinfra up`.");
        return [new Finding(HealthLevel.Unknown, unsettled)];
    }
}
