using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>Finds changes of members that are never possible, whatever the cluster's state.</summary>
internal static class DrainChecks
{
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
            var named = moved.Take(Amounts.MaxNamed).Select(member =>
                $"{member.Name} from shard {member.Shard} to {wanted[member.Name].Shard}");
            var more = moved.Count > Amounts.MaxNamed ? $" and {moved.Count - Amounts.MaxNamed} more" : "";
            yield return new CheckFailure("members", $"RI3310 members would change their shards: "
                + $"{string.Join(", ", named)}{more}. A member must stay in its shard while it has data. Leave them "
                + "there, or set keepsShards, which assigns shards to new members only");
            yield break;
        }
        var staying = desired.Where(member => stood.Any(was => was.Name == member.Name)
            && !changes.Leaving.Contains(member.Name)).Select(member => member.Shard).Distinct().Count();
        if (staying < DesiredCluster.MinShards)
        {
            yield return new CheckFailure("members", $"RI3312 only {staying} of the existing shards would keep a "
                + $"member, but {DesiredCluster.MinShards} must, because these members take over the data. Remove "
                + "shards or add new ones, but don't replace all of them at once");
        }
    }
}
