using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Twemproxy;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared or warned.
/// </summary>
public sealed class ArgsTests
{
    private static readonly Lazy<Task<ClusterRun>> s_unchanged = new(() => ProxyRun.OfAsync(Variants.Default()));

    internal static Dictionary<string, Action<TwemproxyPoolArgs>> Changes { get; } = new(
    [
        .. ArgsChanges.OfComponents<TwemproxyPoolArgs>(),
        .. ArgsChanges.OfTakeover<TwemproxyPoolArgs>(),
        .. ArgsChanges.OfTls<TwemproxyPoolArgs>((args, tls) => args.Tls = tls),
        .. ArgsChanges.Of("Pool.Server.Resources", (TwemproxyPoolArgs args) => args.Pools[0].Server.Resources),
        .. ArgsChanges.Of("Proxy.Resources", (TwemproxyPoolArgs args) => args.Proxy.Resources),
        .. ArgsChanges.Of("Service", (TwemproxyPoolArgs args) => args.Service),
        .. ArgsChanges.OfAgent((TwemproxyPoolArgs args) => args.Agent),
        .. ArgsChanges.Of("Pod", (TwemproxyPoolArgs args) => args.Pod),
    ])
    {
        ["Pools"] = args => args.Pools = [new TwemproxyServerPoolArgs { Name = "other" }],
        ["Pool.Name"] = args => args.Pools[0].Name = "other",
        ["Pool.Port"] = args => args.Pools[0].Port = 22123,
        ["Pool.Shards"] = args => args.Pools[0].Shards = 4,
        ["Pool.Hash"] = args => args.Pools[0].Hash = TwemproxyHash.Md5,
        ["Pool.Distribution"] = args => args.Pools[0].Distribution = TwemproxyDistribution.Modula,
        ["Pool.HashTag"] = args => args.Pools[0].HashTag = null,
        ["Pool.Weights"] = args => args.Pools[0].Weights = new Dictionary<int, int> { [0] = 2 },
        ["Pool.OnRingChange"] = args => args.Pools[0].OnRingChange = TwemproxyRingChange.Remap,
        ["Pool.Timeout"] = args => args.Pools[0].Timeout = TimeSpan.FromSeconds(1),
        ["Pool.EjectFor"] = args =>
            (args.Pools[0].EjectAfterFailures, args.Pools[0].EjectFor) = (3, TimeSpan.FromSeconds(9)),
        ["Pool.EjectAfterFailures"] = args => args.Pools[0].EjectAfterFailures = 3,
        ["Pool.Preconnect"] = args => args.Pools[0].Preconnect = true,
        ["Pool.Server.Storage"] = args => args.Pools[0].Server.Storage = new RedisStorage.Ephemeral(),
        ["Pool.Server.Persistence"] = args => args.Pools[0].Server.Persistence = RedisPersistence.Both(),
        ["Pool.Server.MemoryGuard"] = args => args.Pools[0].Server.MemoryGuard = false,
        ["Pool.Server.MaxMemoryPercent"] = args => args.Pools[0].Server.MaxMemoryPercent = 50,
        ["Pool.Server.Cache"] = args => args.Pools[0].Server.Cache = true,
        ["Pool.Server.AllowDataLoss"] = args => args.Pools[0].Server.AllowDataLoss = ["change-0123abcd"],
        ["Pool.Server.MaxMemoryPolicy"] = args =>
            args.Pools[0].Server.MaxMemoryPolicy = RedisMaxMemoryPolicy.AllKeysLru,
        ["Pool.Server.Restore"] = args => args.Pools[0].Server.Restore = Backups.RestoreTests.Usual(),
        ["Pool.Server.Modules"] = args => args.Pools[0].Server.Modules = [new RedisModule("/modules/a.so")],
        ["Pool.Server.Config"] = args =>
            args.Pools[0].Server.Config = new InputMap<string> { ["slowlog-max-len"] = "1" },
        ["Pool.Server.UnsupportedConfig"] = args =>
            args.Pools[0].Server.UnsupportedConfig = new() { ["search-timeout"] = "1" },
        ["Proxy.Replicas"] = args => args.Proxy.Replicas = 3,
        ["Proxy.Image"] = args => args.Proxy.Image = "twemproxy:1",
        ["Proxy.MbufBytes"] = args => args.Proxy.MbufBytes = 512,
        ["Proxy.StatsPort"] = args => args.Proxy.StatsPort = 23456,
        ["Placement.FaultTolerance"] = args => args.Placement.FaultTolerance = RedisFaultTolerance.Node,
        ["Placement.Spread"] = args => args.Placement.Spread = RedisSpread.Required,
        ["Placement.TopologyKey"] = args => args.Placement.TopologyKey = "topology.kubernetes.io/zone",
        ["MetricsClients"] = args => (args.Monitoring, args.MetricsClients) =
            (new RedisMonitoringArgs(), [new RedisClientArgs { Namespace = "monitoring" }]),
        ["Image"] = args => args.Image = "redis:7.2.5",
        ["Engine"] = args => args.Engine = RedisEngine.Valkey,
        ["Pool.MaxUnavailable"] = args => (args.Pools[0].Shards, args.Pools[0].MaxUnavailable) = (5, 2),
        ["Pool.ReplicasPerShard"] = args => args.Pools[0].ReplicasPerShard = 1,
        ["Password"] = args => args.Password = "another-password",
        ["PreviousPassword"] = args => args.PreviousPassword = "another-password",
        ["AllowWeakPasswords"] = args => (args.AllowWeakPasswords, args.Password) = (true, "another-password"),
        ["Users"] = args => args.Users = [new RedisUserArgs { Name = "default", Rules = "~* +@read" }],
        ["BindingAnnotations"] = args => args.BindingAnnotations.Add("example.org/copy", "shop"),
        ["SystemUsersRevision"] = args => args.SystemUsersRevision = "2",
        ["Monitoring"] = args => args.Monitoring = new RedisMonitoringArgs(),
        ["Backups"] = args => args.Backups = Backups.ArgsTests.Usual(),
        ["ClusterDomain"] = args => args.ClusterDomain = "example.internal",
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        ArgsChanges.Paths(typeof(TwemproxyPoolArgs)).Concat(ArgsChanges.Paths(typeof(TwemproxyServerPoolArgs), "Pool."))
            .Order(StringComparer.Ordinal),
        Changes.Keys.Order(StringComparer.Ordinal));

    /// <summary>Whatever rolls the pods has the topology verified again.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = Variants.Default();
        Changes[name](changed);

        var before = await s_unchanged.Value;
        var after = await ProxyRun.OfAsync(changed);
        ArgsChanges.AssertDiffer(before, after);
        ArgsChanges.CheckDigests(before, after);
    }
}
