using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>Finds changes of members that are never possible, whatever the cluster's state.</summary>
internal static class DrainChecks
{
    private const string Where = "Redis Cluster";

    /// <summary>Whether the inputs declare another cluster than the old ones, or there are no old ones.</summary>
    public static bool IsAnother(PropertyBag old, PropertyBag inputs) =>
        old.IsEmpty || !PropertyValues.Same(old.Find("clusterName"), inputs.Find("clusterName"))
        || !PropertyValues.SameNamespace(old, inputs);

    /// <summary>The findings about the change from the old inputs to the new ones.</summary>
    public static IEnumerable<CheckFailure> Of(PropertyBag old, PropertyBag inputs)
    {
        if (MemberInputs.Find(old) is not { } stood || MemberInputs.Find(inputs) is not { } desired)
            yield break;
        var changes = MemberChanges.Of(stood, desired);
        var wanted = desired.ToDictionary(member => member.Name, StringComparer.Ordinal);
        var moved = stood.Where(member => wanted.TryGetValue(member.Name, out var to)
            && to.Shard != member.Shard).ToList();
        if (moved.Count > 0 && !MemberPlaces.AreKept(inputs))
        {
            var named = moved.Select(member =>
                $"{member.Name} from shard {member.Shard} to {wanted[member.Name].Shard}");
            var refusal = ClusterErrors.MemberChangesShard.At(
                Where, $"These members would change their shards: {Amounts.List(named)}.");
            yield return new CheckFailure("members", refusal.ToString());
            yield break;
        }
        var staying = desired.Where(member => stood.Any(was => was.Name == member.Name)
            && !changes.Leaving.Contains(member.Name)).Select(member => member.Shard).Distinct().Count();
        if (staying < DesiredCluster.MinShards)
        {
            var refusal = ServerErrors.TooManyRemovedAtOnce.At(
                Where,
                $"Only {staying} of the existing shards would keep a member.",
                cause: $"At least {DesiredCluster.MinShards} must stay, because they receive the data.",
                remedy: "Remove shards or add new ones, but don't replace all of them at once.");
            yield return new CheckFailure("members", refusal.ToString());
        }
    }
}
