using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Discovery;

/// <summary>
/// Groups the members into shards: first the masters in the order of their first slot, then the masters without slots.
/// </summary>
/// <param name="Members">The members in order, with their nodes' ids.</param>
/// <param name="Shards">Number of shards.</param>
internal sealed record MemberLayout(IReadOnlyList<(NodeId Id, Member Member)> Members, int Shards)
{
    /// <param name="live">
    /// The views of the members that answered, each with the address at which it was queried.
    /// </param>
    public static MemberLayout Create(
        IReadOnlyList<KnownNode> known, IReadOnlyDictionary<NodeId, NodeView.Live> live)
    {
        var named = known.Select(node => (Node: node, Member: Name(node, live)))
            .OrderBy(pair => FirstSlot(pair.Node)).ThenBy(pair => pair.Member.Host, StringComparer.Ordinal)
            .ThenBy(pair => pair.Member.Port).ToList();
        var masters = named.Where(pair => pair.Node.Record.IsMaster).Select(pair => pair.Node.Id).ToList();
        var shards = Math.Max(1, masters.Count);
        var byShard = named.GroupBy(pair => ShardOf(pair.Node, known, masters)).OrderBy(group => group.Key);
        var members = byShard.SelectMany(group => group.OrderBy(pair => pair.Node.Record.IsMaster ? 0 : 1)
            .Select((pair, i) => (pair.Node.Id, pair.Member with { Shard = group.Key, Index = i })));
        return new MemberLayout([.. members], shards);
    }

    /// <summary>
    /// Creates a member, named after the address by which the other members know it. Connections use the address that
    /// the caller gave, if any, because that address is known to work, and certificates contain it.
    /// </summary>
    private static Member Name(KnownNode node, IReadOnlyDictionary<NodeId, NodeView.Live> live)
    {
        var queried = live.TryGetValue(node.Id, out var view) ? view.Member.Address : node.Address;
        var usesGossipAddress = node.HasAddress && (node.IsAddressSure || view is null);
        var known = usesGossipAddress ? node.Address : queried;
        var host = string.IsNullOrEmpty(queried.Host) ? node.Id.Short : queried.Host;
        var name = string.IsNullOrEmpty(known.Host) ? node.Id.Short : $"{known}";
        return new Member(name, 0, 0, host, queried.Port)
        {
            GossipIp = node.IsAddressSure ? known.Host : null,
        };
    }

    private static int FirstSlot(KnownNode node) =>
        node.Record.Slots.IsEmpty ? SlotRange.SlotCount : node.Record.Slots.First();

    /// <summary>Follows the chain of masters; a replica whose master is missing belongs to the last shard.</summary>
    private static int ShardOf(KnownNode node, IReadOnlyList<KnownNode> known, List<NodeId> masters)
    {
        const int MaxChain = 10;
        var current = node;
        for (var i = 0; i < MaxChain && current is not null; i++)
        {
            var shard = masters.IndexOf(current.Id);
            if (shard >= 0)
                return shard;
            current = current.Record.Master is { } master ? known.FirstOrDefault(other => other.Id == master) : null;
        }
        return Math.Max(0, masters.Count - 1);
    }
}
