using System.Collections.Immutable;
using RedisInfra.Model.Shared;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>The input record of a Redis Cluster's Drain and Topology.</summary>
/// <param name="Name">The name of the cluster.</param>
/// <param name="Members">All declared members. A member of the last update that isn't in this list is removed.</param>
public sealed record ClusterSpec(string Name, ImmutableArray<Member> Members) : ITopologySpec<ClusterSpec>
{
    /// <inheritdoc/>
    public static string Kind => "cluster";

    /// <summary>
    /// Whether existing members keep their shards, whatever <see cref="Members"/> says. The pods of a single
    /// StatefulSet need this, because their numbers don't show their shards. The drain then assigns the shards.
    /// </summary>
    public bool KeepsShards { get; init; }

    /// <summary>
    /// The cluster-node-timeout, which is reduced while the cluster is formed; null to read it from the members.
    /// </summary>
    public int? NodeTimeoutMs { get; init; }

    /// <summary>Whether masters are spread over nodes and zones; null for a Drain.</summary>
    public bool? SpreadsMasters { get; init; }

    /// <summary>What is kept even among the shards.</summary>
    public SlotBalance Balance { get; init; }

    /// <summary>The members, grouped into shards.</summary>
    public DesiredCluster Desired => DesiredCluster.Create(Name, Members, NodeTimeoutMs);

    /// <inheritdoc/>
    public string Where => $"Redis Cluster \"{Name}\"";

    /// <inheritdoc/>
    public IEnumerable<string> Pods => Members.Select(member => member.Name);

    /// <inheritdoc/>
    public ClusterSpec WithDomain(string domain) =>
        this with { Members = [.. Members.Select(member => member with { Host = $"{member.Host}.{domain}" })] };

    /// <summary>The same members, in the shards that they have in <paramref name="old"/> or in free places.</summary>
    public ClusterSpec WithShardsFrom(ClusterSpec old)
    {
        var positions = ShardPositions.Keep(old.Positions(), Positions());
        var members = Members.Zip(
            positions, (member, position) => member with { Shard = position.Shard, Index = position.Index });
        return this with { Members = [.. members] };
    }

    private List<ShardPosition> Positions() =>
        [.. Members.Select(member => new ShardPosition(member.Name, member.Shard, member.Index))];
}
