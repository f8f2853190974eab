using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>A StatefulSet. <paramref name="Shard"/> is null if it contains all shards.</summary>
internal sealed record ClusterWorkload(string Name, string Role, int? Shard, int Replicas);

/// <summary>A Redis server. <paramref name="Index"/> 0 is the first master of its shard.</summary>
internal sealed record ClusterMember(string Pod, int Shard, int Index)
{
    public string PvcName => "data-" + Pod;
}

/// <summary>The objects of a Redis Cluster and their names, computed from its spec.</summary>
internal sealed record RedisClusterLayout(
    string ServiceName,
    string HeadlessName,
    string AuthSecretName,
    string SetName,
    ImmutableArray<ClusterWorkload> Workloads,
    ImmutableArray<ClusterMember> Members)
{
    /// <summary>The names of the pods of a StatefulSet.</summary>
    public IReadOnlySet<string> PodsOf(ClusterWorkload workload) => Members
        .Where(member => workload.Shard is null || member.Shard == workload.Shard)
        .Select(member => member.Pod).ToHashSet(StringComparer.Ordinal);

    /// <summary>The longest name among the cluster's StatefulSets.</summary>
    public static string LongestWorkloadName(string name, int shards, RedisWorkload workload) =>
        workload == RedisWorkload.Single ? name : $"{name}-{Math.Max(0, shards - 1)}";

    public static RedisClusterLayout From(RedisClusterSpec spec) => new(
        ServiceName: spec.Name,
        HeadlessName: $"{spec.Name}-nodes",
        AuthSecretName: $"{spec.Name}-auth",
        SetName: $"{spec.Name}-set",
        [.. WorkloadsOf(spec)],
        [.. MembersOf(spec)]);

    private static IEnumerable<ClusterWorkload> WorkloadsOf(RedisClusterSpec spec)
    {
        if (spec.Workload == RedisWorkload.Single)
            return [new ClusterWorkload(spec.Name, "members", Shard: null, spec.Shards * spec.MembersPerShard)];
        return Enumerable.Range(0, spec.Shards).Select(
            shard => new ClusterWorkload($"{spec.Name}-{shard}", $"shard-{shard}", shard, spec.MembersPerShard));
    }

    private static IEnumerable<ClusterMember> MembersOf(RedisClusterSpec spec) => Enumerable.Range(0, spec.Shards)
        .SelectMany(shard => Enumerable.Range(0, spec.MembersPerShard)
            .Select(index => new ClusterMember(PodName(spec, shard, index), shard, index)));

    /// <summary>
    /// The name of a pod. In a new single StatefulSet, the members of a shard have consecutive numbers, so an
    /// additional shard doesn't rename other pods. In an existing cluster, the drain finds out which shard each pod
    /// belongs to (<see cref="Model.Cluster.Topology.ClusterSpec.KeepsShards"/>).
    /// </summary>
    private static string PodName(RedisClusterSpec spec, int shard, int index) => spec.Workload == RedisWorkload.Single
        ? $"{spec.Name}-{shard * spec.MembersPerShard + index}"
        : $"{spec.Name}-{shard}-{index}";
}
