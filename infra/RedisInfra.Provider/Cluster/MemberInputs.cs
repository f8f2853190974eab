using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>The input <c>members</c>.</summary>
internal static class MemberInputs
{
    /// <summary>The members in a bag; null when they are missing or invalid.</summary>
    public static List<Member>? Find(PropertyBag bag)
    {
        if (bag.Find("members") is not { } value)
            return null;
        var failures = new List<CheckFailure>();
        var alone = PropertyBag.Empty.Add("clusterName", PropertyValue.Computed).Add("members", value);
        var members = Read(new InputReader(ObjectSchema.Of<Components.ClusterDrain>(), alone, failures));
        return failures.Count == 0 ? members : null;
    }

    /// <summary>The members; null when some are invalid or not known yet.</summary>
    public static List<Member>? Read(InputReader reader)
    {
        if (reader.Maps("members") is not { } items)
            return null;
        var members = new List<Member>();
        foreach (var item in items)
        {
            var (name, host) = (item.Text("name"), item.Text("host"));
            var shard = item.Number("shard", 0, DesiredCluster.MaxMembers - 1);
            var index = item.Number("index", 0, DesiredCluster.MaxMembers - 1);
            var port = item.Number("port", 1, 65535);
            if (name is not null && shard is not null && index is not null && host is not null && port is not null)
                members.Add(new Member(name, shard.Value, index.Value, host, port.Value));
        }
        if (members.Count < items.Count)
            return null;
        CheckWhole(reader, members);
        return members;
    }

    private static void CheckWhole(InputReader reader, List<Member> members)
    {
        foreach (var twice in members.GroupBy(member => member.Name, StringComparer.Ordinal)
            .Where(group => group.Count() > 1))
        {
            reader.Fail("members", "RI3104",
                $"the name {twice.Key} is used {twice.Count()} times; each member needs its own");
        }

        foreach (var twice in members.GroupBy(member => member.Endpoint, StringComparer.Ordinal)
            .Where(group => group.Count() > 1))
        {
            var names = string.Join(", ", twice.Select(member => member.Name));
            reader.Fail("members", "RI3104",
                $"{names} have the same address {twice.Key}; each member needs its own");
        }
        if (members.Count > DesiredCluster.MaxMembers)
            reader.Fail("members", "RI3105", $"{members.Count} members are more than {DesiredCluster.MaxMembers}");
        var shards = members.GroupBy(member => member.Shard).OrderBy(group => group.Key).ToList();
        if (shards.Count < DesiredCluster.MinShards)
        {
            reader.Fail("members", "RI3101", $"{shards.Count} shard(s), but a Redis Cluster needs at least "
                + $"{DesiredCluster.MinShards} masters to elect one. Declare as many shards or more");
        }
        for (var i = 0; i < shards.Count; i++)
        {
            if (shards[i].Key != i)
            {
                reader.Fail("members", "RI3105", $"shard {i} has no member; shards are numbered from 0 without gaps");
                break;
            }
            var indexes = shards[i].Select(member => member.Index).Order().ToList();
            if (!indexes.SequenceEqual(Enumerable.Range(0, indexes.Count)))
            {
                reader.Fail("members", "RI3105", $"the members of shard {i} have the indexes "
                    + $"{string.Join(", ", indexes)}; they are numbered from 0 without gaps");
            }
        }
    }
}
