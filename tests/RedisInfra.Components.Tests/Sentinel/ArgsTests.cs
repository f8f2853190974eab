using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Sentinel;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared.
/// </summary>
public sealed class ArgsTests
{
    private static readonly Lazy<Task<ClusterRun>> s_unchanged = new(() => RunAsync(new RedisSentinelArgs()));

    internal static Dictionary<string, Action<RedisSentinelArgs>> Changes { get; } = new(
    [
        .. ArgsChanges.OfServers<RedisSentinelArgs>(),
        .. ArgsChanges.Of("Server.Resources", (RedisSentinelArgs args) => args.Server.Resources),
        .. ArgsChanges.Of("SentinelResources", (RedisSentinelArgs args) => args.SentinelResources),
        .. ArgsChanges.Of("Proxy.Resources", (RedisSentinelArgs args) => args.Proxy!.Resources),
        .. ArgsChanges.Of("SentinelService", (RedisSentinelArgs args) => args.SentinelService),
        .. ArgsChanges.Of("Proxy.WriteService", (RedisSentinelArgs args) => args.Proxy!.WriteService),
        .. ArgsChanges.Of("Proxy.ReadService", (RedisSentinelArgs args) => args.Proxy!.ReadService),
        .. ArgsChanges.OfAgent((RedisSentinelArgs args) => args.Agent),
        .. ArgsChanges.Of("Pod", (RedisSentinelArgs args) => args.Pod),
        .. ArgsChanges.OfExternal<RedisSentinelArgs>((args, external) => args.External = external),
    ])
    {
        ["Replicas"] = args => args.Replicas = 3,
        ["Sentinels"] = args => args.Sentinels = 5,
        ["MasterName"] = args => args.MasterName = "mymaster",
        ["Quorum"] = args => (args.Sentinels, args.Quorum) = (5, 4),
        ["DownAfter"] = args => args.DownAfter = TimeSpan.FromSeconds(20),
        ["FailoverTimeout"] = args => args.FailoverTimeout = TimeSpan.FromSeconds(200),
        ["MinReplicasToWrite"] = args => args.MinReplicasToWrite = 1,
        ["Server.Storage"] = args => args.Server.Storage = new RedisStorage.Ephemeral(),
        ["Server.Persistence"] = args => args.Server.Persistence = RedisPersistence.Both(),
        ["Placement.FaultTolerance"] = args => args.Placement.FaultTolerance = RedisFaultTolerance.Node,
        ["Placement.Spread"] = args => args.Placement.Spread = RedisSpread.Required,
        ["Placement.TopologyKey"] = args => args.Placement.TopologyKey = "topology.kubernetes.io/zone",
        ["SentinelPassword"] = args => args.SentinelPassword = "another-password",
        ["SentinelUsers"] = args => args.SentinelUsers = [new RedisUserArgs { Name = "app", Rules = "+ping" }],
        ["Proxy"] = args => args.Proxy = null,
        ["ClusterDomain"] = args => args.ClusterDomain = "example.internal",
        ["Proxy.Replicas"] = args => args.Proxy!.Replicas = 3,
        ["Proxy.Image"] = args => args.Proxy!.Image = "haproxy:1",
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        // One that can be left out: that it is, is a change of its own.
        ArgsChanges.Paths(typeof(RedisSentinelArgs)).Append("Proxy").Order(StringComparer.Ordinal),
        Changes.Keys.Order(StringComparer.Ordinal));

    /// <summary>Whatever rolls the pods has the topology verified again.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = new RedisSentinelArgs();
        Changes[name](changed);

        var before = await s_unchanged.Value;
        var after = await RunAsync(changed);
        ArgsChanges.AssertDiffer(before, after);
        ArgsChanges.CheckDigests(before, after);
    }

    private static Task<ClusterRun> RunAsync(RedisSentinelArgs args) =>
        ClusterRun.OfAsync(() => _ = new RedisSentinel("cache", args));
}
