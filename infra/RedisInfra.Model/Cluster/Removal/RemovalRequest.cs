using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>A request to remove members from an existing cluster.</summary>
/// <param name="Staying">The members that stay: at least 3 shards.</param>
/// <param name="Leaving">
/// The members that leave, even if they don't run any more. If a leaving member's shard has staying members, the shard
/// continues without that member. Otherwise the whole shard is removed.
/// </param>
public sealed record RemovalRequest(DesiredCluster Staying, ImmutableArray<Member> Leaving)
{
    /// <summary>
    /// Staying members that change their shard: their names and their old shards. Both the old and the new shard have
    /// other members that stay. Empty by default.
    /// </summary>
    public ImmutableDictionary<string, int> OldShardsByMember { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>
    /// The names of leaving members whose pods are deleted afterwards, and whose data files are erased when the pods
    /// stop. These members aren't reset, so they redirect clients until the end. Empty by default.
    /// </summary>
    public ImmutableHashSet<string> RetiringMemberNames { get; init; } = [];

    /// <summary>What is kept even when the slots of leaving shards are distributed; their number by default.</summary>
    public SlotBalance Balance { get; init; }

    /// <inheritdoc cref="RebalanceRequest.Target"/>
    public SlotTarget? Target { get; init; }

    /// <summary>All members to observe: the staying ones, then the leaving ones.</summary>
    public IEnumerable<Member> Members => Staying.Members.Concat(Leaving);

    /// <summary>Divides a cluster's members. The shards are renumbered: staying ones first.</summary>
    /// <param name="cluster">The cluster's name, for messages.</param>
    /// <param name="members">All existing members.</param>
    /// <param name="leaving">The names of the leaving members.</param>
    /// <param name="changing">The new shards of staying members that change their shard; null for none.</param>
    /// <exception cref="ArgumentException">No member stays, or names repeat.</exception>
    public static RemovalRequest Create(
        string cluster, IEnumerable<Member> members, IReadOnlySet<string> leaving,
        IReadOnlyDictionary<string, int>? changing = null)
    {
        changing ??= ImmutableDictionary<string, int>.Empty;
        var existing = members.OrderBy(member => member.Shard).ThenBy(member => member.Index).ToList();
        var staying = existing.Where(member => !leaving.Contains(member.Name))
            .Select(member => changing.TryGetValue(member.Name, out var shard)
                ? member with { Shard = shard, Index = int.MaxValue }
                : member)
            .OrderBy(member => member.Shard).ThenBy(member => member.Index).ToList();
        var numbers = staying.Concat(existing).Select(member => member.Shard).Distinct()
            .Select((shard, number) => (shard, number)).ToDictionary(pair => pair.shard, pair => pair.number);
        return new RemovalRequest(DesiredCluster.Remaining(cluster, staying),
            [.. existing.Where(member => leaving.Contains(member.Name))
                .Select(member => member with { Shard = numbers[member.Shard] })])
        {
            OldShardsByMember = existing.Where(member => changing.ContainsKey(member.Name))
                .ToImmutableDictionary(member => member.Name, member => numbers[member.Shard]),
        };
    }
}
