using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Zookeeper;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared.
/// </summary>
public sealed class ArgsTests
{
    private static readonly Lazy<Task<ClusterRun>> s_unchanged =
        new(() => Variants.RunAsync(new ZookeeperEnsembleArgs()));

    internal static Dictionary<string, Action<ZookeeperEnsembleArgs>> Changes { get; } = new(
    [
        .. ArgsChanges.OfComponents<ZookeeperEnsembleArgs>(),
        .. ArgsChanges.OfAgent((ZookeeperEnsembleArgs args) => args.Agent),
        .. ArgsChanges.OfTls<ZookeeperEnsembleArgs>((args, tls) => args.Tls = tls),
        .. ArgsChanges.Of("Resources", (ZookeeperEnsembleArgs args) => args.Resources),
        .. ArgsChanges.Of("Service", (ZookeeperEnsembleArgs args) => args.Service),
        .. ArgsChanges.Of("Pod", (ZookeeperEnsembleArgs args) => args.Pod),
    ])
    {
        ["AllowDataLoss"] = args => args.AllowDataLoss = ["change-0123abcd"],
        ["Servers"] = args => args.Servers = 5,
        ["Storage"] = args => args.Storage = new RedisStorage.Ephemeral(),
        ["LogStorage"] = args => args.LogStorage = new RedisStorage.Ephemeral(),
        ["Placement.FaultTolerance"] = args => args.Placement.FaultTolerance = RedisFaultTolerance.Node,
        ["Placement.Spread"] = args => args.Placement.Spread = RedisSpread.Required,
        ["Placement.TopologyKey"] = args => args.Placement.TopologyKey = "zone",
        ["MetricsClients"] = args => (args.Monitoring, args.MetricsClients) =
            (new RedisMonitoringArgs(), [new RedisClientArgs { Namespace = "monitoring" }]),
        ["Image"] = args => args.Image = "zookeeper:3.8.4",
        ["HeapPercent"] = args => args.HeapPercent = 50,
        ["Password"] = args => args.Password = "another-password",
        ["Config"] = args => args.Config = new InputMap<string> { ["snapCount"] = "1000" },
        ["Metrics"] = args => args.Metrics = true,
        ["Monitoring"] = args => args.Monitoring = new RedisMonitoringArgs(),
        ["ServerServices"] = args => args.ServerServices = RedisServiceType.NodePort,
        ["ServerNodePorts"] = args =>
            (args.ServerServices, args.ServerNodePorts) = (RedisServiceType.NodePort, [30001, 30002, 30003]),
        ["ClusterDomain"] = args => args.ClusterDomain = "k8s.example",
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        ArgsChanges.Paths(typeof(ZookeeperEnsembleArgs)).Order(StringComparer.Ordinal),
        Changes.Keys.Order(StringComparer.Ordinal));

    /// <summary>Whatever rolls the pods has the topology verified again.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = new ZookeeperEnsembleArgs();
        Changes[name](changed);

        var before = await s_unchanged.Value;
        var after = await Variants.RunAsync(changed);
        ArgsChanges.AssertDiffer(before, after);
        ArgsChanges.CheckDigests(before, after);
    }
}
