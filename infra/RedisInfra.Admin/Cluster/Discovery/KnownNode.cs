using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Admin.Cluster.Discovery;

/// <summary>What the views of all members together say about one member.</summary>
/// <param name="Record">
/// The member's own line of CLUSTER NODES if it answered; otherwise the line with the newest config epoch.
/// </param>
/// <param name="Address">The address at which other nodes reach it; without a host if unknown.</param>
/// <param name="IsAddressSure">Whether another member has a working cluster bus link to this address.</param>
internal sealed record KnownNode(NodeId Id, NodeRecord Record, ServerAddress Address, bool IsAddressSure)
{
    public bool HasAddress => !string.IsNullOrEmpty(Address.Host);

    /// <summary>Collects all nodes in the views, by id.</summary>
    public static IReadOnlyList<KnownNode> Gather(IEnumerable<NodeView.Live> views) =>
    [
        .. views.SelectMany(view => view.Records).Where(record => !record.IsHandshake)
            .GroupBy(record => record.Id).OrderBy(group => group.Key).Select(From),
    ];

    private static KnownNode From(IGrouping<NodeId, NodeRecord> group)
    {
        var best = group.FirstOrDefault(record => record.IsMyself)
            ?? group.OrderByDescending(record => record.ConfigEpoch).ThenBy(record => record.IsFailing).First();
        // After a member's address has changed, other members report the old address until they meet it again.
        var withAddress = group.Where(record => record.Ip.Length > 0 && !record.Flags.HasFlag(NodeFlags.NoAddress))
            .OrderByDescending(IsSure).ThenByDescending(record => record.IsMyself).FirstOrDefault();
        if (withAddress is null)
            return new KnownNode(group.Key, best, Address: default, IsAddressSure: false);
        return new KnownNode(group.Key, best, withAddress.Address, IsSure(withAddress));
    }

    private static bool IsSure(NodeRecord record) => record is { IsConnected: true, IsMyself: false, IsFailing: false };
}
