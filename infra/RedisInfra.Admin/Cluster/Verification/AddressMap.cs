using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>Finds the member that announces an address, whether or not the address can be reached from here.</summary>
internal static class AddressMap
{
    /// <summary>Maps every address that any member reports to the member that has it.</summary>
    public static IReadOnlyDictionary<ServerAddress, Member> Create(ObservedCluster observed)
    {
        var members = new Dictionary<NodeId, Member>();
        var map = new Dictionary<ServerAddress, Member>();
        foreach (var view in observed.Live)
        {
            members[view.Self.Id] = view.Member;
            map[view.Member.Address] = view.Member;
        }


        // Later records take precedence: a member without a link to a peer may know an old address of that peer, and
        // another member may have that address now.
        foreach (var record in observed.Live.SelectMany(view => view.Records)
            .OrderBy(record => record is { IsConnected: true, IsFailing: false }).ThenBy(record => record.IsMyself))
        {
            if (!members.TryGetValue(record.Id, out var member))
                continue;
            foreach (var address in AnnouncedBy(record))
                map[address] = member;
        }
        return map;
    }

    /// <summary>A member's addresses: its IP and its host name, as far as they are known.</summary>
    public static IEnumerable<ServerAddress> AnnouncedBy(NodeRecord record)
    {
        if (record.Ip.Length > 0)
            yield return record.Address;
        if (record.Hostname is { } hostname)
            yield return new ServerAddress(hostname, record.Port);
    }
}
