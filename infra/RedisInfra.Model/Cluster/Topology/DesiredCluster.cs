using System.Collections.Immutable;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>The declared Redis Cluster.</summary>
public sealed record DesiredCluster
{
    /// <summary>
    /// The least number of masters that can elect a new one (Redis Cluster specification, "Replica election and
    /// promotion").
    /// </summary>
    public const int MinShards = 3;

    /// <summary>The largest practical size of a cluster according to the Redis Cluster tutorial.</summary>
    public const int MaxMembers = 1000;

    private DesiredCluster(string name, ImmutableArray<Shard> shards, int? nodeTimeoutMs)
    {
        Name = name;
        Shards = shards;
        NodeTimeoutMs = nodeTimeoutMs;
    }

    /// <summary>The cluster's name, for messages.</summary>
    public string Name { get; }

    /// <summary>The shards, in order.</summary>
    public ImmutableArray<Shard> Shards { get; }

    /// <summary>cluster-node-timeout in milliseconds, or null to keep what the members have.</summary>
    public int? NodeTimeoutMs { get; }

    /// <summary>All members, by shard and index.</summary>
    public IEnumerable<Member> Members => Shards.SelectMany(shard => shard.Members);

    /// <summary>The same cluster with other weights.</summary>
    /// <param name="weights">A weight for each shard, in order: 0 or more.</param>
    /// <exception cref="ArgumentException">The weights aren't one number of 0 or more for each shard.</exception>
    public DesiredCluster WithWeights(IReadOnlyList<int> weights)
    {
        if (weights.Count != Shards.Length || weights.Any(weight => weight < 0))
            throw new ArgumentException("not one weight of 0 or more for each shard", nameof(weights));
        return new DesiredCluster(
            Name, [.. Shards.Select(shard => shard with { Weight = weights[shard.Index] })], NodeTimeoutMs);
    }

    /// <summary>The same cluster without some replicas. Each shard must keep a member.</summary>
    public DesiredCluster Without(IEnumerable<Member> replicas)
    {
        var names = replicas.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var shards = Shards.Select(
            shard => shard with { Members = shard.Members.RemoveAll(member => names.Contains(member.Name)) });
        return new DesiredCluster(Name, [.. shards], NodeTimeoutMs);
    }

    /// <summary>Groups members into shards.</summary>
    /// <exception cref="ArgumentException">Shards or indexes have gaps, or names repeat, or there are fewer than 3
    /// shards; callers check users' input first.</exception>
    public static DesiredCluster Create(string name, IEnumerable<Member> members, int? nodeTimeoutMs = null)
    {
        var shards = members.GroupBy(member => member.Shard).OrderBy(group => group.Key)
            .Select(group => new Shard(group.Key, [.. group.OrderBy(member => member.Index)])).ToImmutableArray();
        if (shards.Length < MinShards)
            throw new ArgumentException("fewer than 3 shards", nameof(members));
        return Checked(name, shards, nodeTimeoutMs);
    }

    /// <summary>
    /// The cluster without the members that leave. Its shards are renumbered in order. There may be fewer than 3, which
    /// no plan accepts: <c>RebalancePlanner</c> refuses it with a message.
    /// </summary>
    /// <exception cref="ArgumentException">No member is left, names repeat, or there are more than 1000
    /// members.</exception>
    public static DesiredCluster Remaining(string name, IEnumerable<Member> members)
    {
        var shards = members.GroupBy(member => member.Shard).OrderBy(group => group.Key)
            .Select((group, shard) => new Shard(shard, [.. group.OrderBy(member => member.Index)
                .Select((member, index) => member with { Shard = shard, Index = index })])).ToImmutableArray();
        if (shards.IsEmpty)
            throw new ArgumentException("no member is left", nameof(members));
        return Checked(name, shards, nodeTimeoutMs: null);
    }

    private static DesiredCluster Checked(string name, ImmutableArray<Shard> shards, int? nodeTimeoutMs)
    {
        for (var i = 0; i < shards.Length; i++)
        {
            if (shards[i].Index != i)
                throw new ArgumentException($"shard {i} has no member", "members");
            for (var j = 0; j < shards[i].Members.Length; j++)
            {
                if (shards[i].Members[j].Index != j)
                    throw new ArgumentException($"shard {i} has no member {j} or has it twice", "members");
            }
        }
        var names = shards.SelectMany(shard => shard.Members).Select(member => member.Name).ToList();
        if (names.Distinct(StringComparer.Ordinal).Count() != names.Count)
            throw new ArgumentException("two members have the same name", "members");
        if (names.Count > MaxMembers)
            throw new ArgumentException("more than 1000 members", "members");
        return new DesiredCluster(name, shards, nodeTimeoutMs);
    }
}

/// <summary>A master and its replicas: the owner of a set of slots.</summary>
/// <param name="Index">The shard's number, from 0.</param>
/// <param name="Members">The shard's members, in the order of their indexes.</param>
public sealed record Shard(int Index, ImmutableArray<Member> Members)
{
    /// <summary>
    /// Its share of the slots in relation to other shards; 1 by default. A shard with weight 0 gives up its slots but
    /// keeps its members. No deployment sets it: tests and simulations use it to cause moves of any shape.
    /// </summary>
    public int Weight { get; init; } = 1;
}
