using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>Finds changes of members that are never possible, whatever the cluster's state.</summary>
internal static class DrainRules
{
    /// <summary>The reasons to refuse the change from the old record to the declared one.</summary>
    public static IEnumerable<CheckFailure> FindRefusals(ClusterSpec old, ClusterSpec declared)
    {
        var existing = old.Members;
        var desired = declared.Members;
        var changes = MemberChanges.Between(existing, desired);
        var wanted = desired.ToDictionary(member => member.Name, StringComparer.Ordinal);
        var moved = existing.Where(member => wanted.TryGetValue(member.Name, out var to)
            && to.Shard != member.Shard).ToList();
        if (moved.Count > 0 && !declared.KeepsShards)
        {
            var named = moved.Select(member =>
                $"{member.Name} from shard {member.Shard} to {wanted[member.Name].Shard}");
            var refusal = StorageErrors.ImmutableSetting.At(
                declared.Where,
                $"These members would change their shards: {Amounts.List(named)}.",
                cause: "A member must stay in its shard while it has data.",
                remedy: "Roll back the change. To group the members differently, declare a new cluster, and copy "
                    + "the keys into it with `takeover`.");
            yield return new CheckFailure("", refusal.ToString());
            yield break;
        }

        var existingNames = existing.Select(member => member.Name).ToHashSet();
        var staying = desired
            .Where(member => existingNames.Contains(member.Name) && !changes.Leaving.Contains(member.Name))
            .DistinctBy(member => member.Shard)
            .Count();
        if (staying < DesiredCluster.MinShards)
        {
            var refusal = ServerErrors.TooManyRemovedAtOnce.At(
                declared.Where,
                $"Only {staying} of the existing shards would keep a member.",
                cause: $"At least {DesiredCluster.MinShards} must stay, because they receive the data.",
                remedy: "Remove shards or add new ones, but don't replace all of them at once.");
            yield return new CheckFailure("", refusal.ToString());
        }
    }
}
