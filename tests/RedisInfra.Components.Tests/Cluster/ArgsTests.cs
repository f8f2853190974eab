using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Cluster;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared.
/// </summary>
public sealed class ArgsTests
{
    private static readonly Lazy<Task<ClusterRun>> s_unchanged = new(() => ClusterRun.OfAsync(new RedisClusterArgs()));

    internal static Dictionary<string, Action<RedisClusterArgs>> Changes { get; } = new(
    [
        .. ArgsChanges.OfServers<RedisClusterArgs>(),
        .. ArgsChanges.Of("Server.Resources", (RedisClusterArgs args) => args.Server.Resources),
        .. ArgsChanges.OfAgent((RedisClusterArgs args) => args.Agent),
        .. ArgsChanges.Of("Service", (RedisClusterArgs args) => args.Service),
        .. ArgsChanges.Of("Pod", (RedisClusterArgs args) => args.Pod),
        .. ArgsChanges.OfExternal<RedisClusterArgs>((args, external) => args.External = external),
    ])
    {
        ["Shards"] = args => args.Shards = 4,
        ["Balance"] = args => args.Balance = RedisBalance.Bytes,
        ["ReplicasPerShard"] = args => args.ReplicasPerShard = 2,
        ["Workload"] = args => args.Workload = RedisWorkload.Single,
        ["MaxUnavailable"] = args => (args.Shards, args.MaxUnavailable) = (5, 2),
        ["Placement.FaultTolerance"] = args => args.Placement.FaultTolerance = RedisFaultTolerance.Node,
        ["Placement.SpreadMasters"] = args => args.Placement.SpreadMasters = false,
        ["Placement.Spread"] = args => args.Placement.Spread = RedisSpread.Required,
        ["Placement.TopologyKey"] = args => args.Placement.TopologyKey = "example.com/rack",
        ["Server.Storage"] = args => args.Server.Storage = new RedisStorage.Ephemeral(),
        ["Server.Persistence"] = args => args.Server.Persistence = RedisPersistence.Both(),
        ["EndpointType"] = args => args.EndpointType = RedisEndpointType.Hostname,
        ["NodeTimeout"] = args => args.NodeTimeout = TimeSpan.FromSeconds(5),
        ["ClusterDomain"] = args => args.ClusterDomain = "example.internal",
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        ArgsChanges.Paths(typeof(RedisClusterArgs)).Order(StringComparer.Ordinal),
        Changes.Keys.Order(StringComparer.Ordinal));

    /// <summary>Whatever rolls the pods has the topology verified again.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = new RedisClusterArgs();
        Changes[name](changed);

        var before = await s_unchanged.Value;
        var after = await ClusterRun.OfAsync(changed);
        ArgsChanges.AssertDiffer(before, after);
        ArgsChanges.CheckDigests(before, after);
    }
}
