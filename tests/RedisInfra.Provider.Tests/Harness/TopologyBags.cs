using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Provider.Tests.Harness;

/// <summary>Inputs of a Drain and a Topology of each kind.</summary>
internal static class TopologyBags
{
    public static readonly Urn Drain = new("urn:pulumi:dev::redis::redisinfra:index:Drain::cache-drain");
    public static readonly Urn Topology = new("urn:pulumi:dev::redis::redisinfra:index:Topology::cache-topology");

    public static ImmutableDictionary<string, PropertyValue> ForKind(string kind) => kind switch
    {
        "cluster" => Create(Cluster()),
        "sentinel" => Create(Set(members: 2)),
        "twemproxy" => Create(new PoolSpec(
            "cache/alpha", [new("cache-0", "cache-0.cache-shards", 6379, 1)], RingHash.Murmur, RingDistribution.Ketama,
            RingChangePolicy.Move, "app=cache")),
        _ => Create(Ensemble(1)),
    };

    public static ImmutableDictionary<string, PropertyValue> Create<TSpec>(TSpec spec)
        where TSpec : ITopologySpec<TSpec> => Bags.Of(
        ("kind", new(TSpec.Kind)), ("spec", InputValues.Write(spec)), ("domain", new("prod.svc.cluster.local")),
        ("password", new PropertyValue("a-long-password").WithSecret(true)), ("kubernetes", Bags.Kubernetes()));

    public static ClusterSpec Cluster(int shards = 3, int replicas = 1) => new(
        "cache",
        [
            .. from shard in Enumerable.Range(0, shards)
               from index in Enumerable.Range(0, replicas + 1)
               select new Member($"cache-{shard}-{index}", shard, index, $"cache-{shard}-{index}.cache-nodes", 6379),
        ]);

    public static DeclaredSet Set(int members = 3, int sentinels = 3, int quorum = 2) =>
        new("cache", Members("cache", members, 6379), Members("cache-sentinel", sentinels, 26379), quorum);

    public static EnsembleSpec Ensemble(int size) => new(
        "cache", [.. Enumerable.Range(0, size).Select(pod => new ZookeeperServer(pod + 1, $"cache-{pod}.servers"))]);

    public static string[] SafePods(IDictionary<string, PropertyValue> outputs) =>
        outputs.ToImmutableDictionary().Require<string[]>("safePods");

    private static ImmutableArray<DeclaredMember> Members(string name, int count, int port) =>
        [.. Enumerable.Range(0, count).Select(pod => new DeclaredMember($"{name}-{pod}", $"{name}-{pod}.n:{port}"))];
}
