using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>A StatefulSet. <paramref name="Shard"/> is null if it contains all shards.</summary>
internal sealed record ClusterWorkload(string Name, string Role, int? Shard, int Replicas);

/// <summary>A Redis server. <paramref name="Index"/> 0 is the first master of its shard.</summary>
internal sealed record ClusterMember(string Pod, int Shard, int Index);

/// <summary>The StatefulSets and the pods of a Redis Cluster.</summary>
internal sealed record RedisClusterLayout(
    ImmutableArray<ClusterWorkload> Workloads, ImmutableArray<ClusterMember> Members)
{
    /// <summary>The names of the pods of a StatefulSet.</summary>
    public IReadOnlySet<string> PodsOf(ClusterWorkload workload) => Members
        .Where(member => workload.Shard is null || member.Shard == workload.Shard)
        .Select(member => member.Pod).ToHashSet(StringComparer.Ordinal);

    /// <summary>The longest name among the cluster's StatefulSets.</summary>
    public static string LongestWorkloadName(string name, int shards, RedisWorkload workload) =>
        workload == RedisWorkload.Single ? name : $"{name}-{Math.Max(0, shards - 1)}";

    public static RedisClusterLayout From(string name, RedisClusterArgs args) =>
        new([.. WorkloadsOf(name, args)], [.. MembersOf(name, args)]);

    private static IEnumerable<ClusterWorkload> WorkloadsOf(string name, RedisClusterArgs args)
    {
        if (args.Workload == RedisWorkload.Single)
            return [new ClusterWorkload(name, "members", Shard: null, args.Shards * args.MembersPerShard)];
        return Enumerable.Range(0, args.Shards).Select(
            shard => new ClusterWorkload($"{name}-{shard}", $"shard-{shard}", shard, args.MembersPerShard));
    }

    private static IEnumerable<ClusterMember> MembersOf(string name, RedisClusterArgs args) =>
        Enumerable.Range(0, args.Shards).SelectMany(shard => Enumerable.Range(0, args.MembersPerShard)
            .Select(index => new ClusterMember(PodName(name, args, shard, index), shard, index)));

    /// <summary>
    /// The name of a pod. In a new single StatefulSet, the members of a shard have consecutive numbers, so an
    /// additional shard doesn't rename other pods. In an existing cluster, the drain finds out which shard each pod
    /// belongs to (<see cref="Model.Cluster.Topology.ClusterSpec.KeepsShards"/>).
    /// </summary>
    private static string PodName(string name, RedisClusterArgs args, int shard, int index) =>
        args.Workload == RedisWorkload.Single
            ? $"{name}-{shard * args.MembersPerShard + index}"
            : $"{name}-{shard}-{index}";
}
