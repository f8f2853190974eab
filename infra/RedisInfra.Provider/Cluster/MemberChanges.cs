using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>The changes to existing members.</summary>
/// <param name="Leaving">
/// The names of the members that leave. This includes members whose new shard doesn't exist yet or whose old shard is
/// removed: they leave, and then join again as new members.
/// </param>
/// <param name="Changing">The new shards of the members that stay but change their shard.</param>
internal sealed record MemberChanges(IReadOnlySet<string> Leaving, IReadOnlyDictionary<string, int> Changing)
{
    /// <summary>Whether any member leaves or changes its shard.</summary>
    public bool Any => Leaving.Count + Changing.Count > 0;

    public static MemberChanges Between(IEnumerable<Member> before, IEnumerable<Member> desired)
    {
        var existing = before.ToList();
        var declaredShards = desired.ToDictionary(member => member.Name, member => member.Shard);
        var lastingShards = existing.Select(member => member.Shard).Intersect(declaredShards.Values).ToHashSet();
        var leaving = new HashSet<string>();
        var changing = new Dictionary<string, int>();
        foreach (var member in existing)
        {
            var isDeclared = declaredShards.TryGetValue(member.Name, out var shard);
            if (isDeclared && shard == member.Shard)
                continue;

            // A member can only change directly between two shards that exist before and after the update.
            var canChange = isDeclared && lastingShards.Contains(member.Shard) && lastingShards.Contains(shard);
            if (canChange)
                changing.Add(member.Name, shard);
            else
                leaving.Add(member.Name);
        }

        return new MemberChanges(leaving, changing);
    }

    /// <summary>
    /// Names the members that end up in another shard, as in "a-2, b-2 continue"; empty if there are none.
    /// </summary>
    public string Moves(IEnumerable<Member> desired)
    {
        var names = desired.Select(member => member.Name)
            .Where(name => Changing.ContainsKey(name) || Leaving.Contains(name)).ToList();
        return names.Count == 0 ? "" : $"{Amounts.List(names)} continue";
    }

    /// <summary>The request for the drain that carries out these changes.</summary>
    public RemovalRequest Request(string cluster, IEnumerable<Member> before) =>
        RemovalRequest.Create(cluster, before, Leaving, Changing);
}
