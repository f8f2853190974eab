using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Standalone;

/// <summary>
/// No argument is declared and then ignored: each has an entry here, and each entry changes what is declared.
/// </summary>
public sealed class ArgsTests
{
    private static readonly Lazy<Task<ClusterRun>> s_unchanged =
        new(() => ServerRun.OfAsync(new RedisStandaloneArgs()));

    internal static Dictionary<string, Action<RedisStandaloneArgs>> Changes { get; } = new(
    [
        .. ArgsChanges.OfServers<RedisStandaloneArgs>(),
        .. ArgsChanges.Of("Server.Resources", (RedisStandaloneArgs args) => args.Server.Resources),
        .. ArgsChanges.Of("Service", (RedisStandaloneArgs args) => args.Service),
        .. ArgsChanges.OfAgent((RedisStandaloneArgs args) => args.Agent),
        .. ArgsChanges.Of("Pod", (RedisStandaloneArgs args) => args.Pod),
    ])
    {
        ["ClusterDomain"] = args => (args.Tls, args.ClusterDomain) = (new(), "example.internal"),
        ["Workload"] = args => args.Workload = RedisStandaloneWorkload.Deployment,
        ["Server.Storage"] = args => args.Server.Storage = new RedisStorage.Ephemeral(),
        ["Server.Persistence"] = args => args.Server.Persistence = RedisPersistence.Aof(RedisAofSync.BySystem),
    };

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Fact]
    public void Args_Declared_AreAllTried() => Assert.Equal(
        ArgsChanges.Paths(typeof(RedisStandaloneArgs)).Order(StringComparer.Ordinal),
        Changes.Keys.Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Args_OneChanged_ChangesWhatIsDeclared(string name)
    {
        var changed = new RedisStandaloneArgs();
        Changes[name](changed);

        var before = await s_unchanged.Value;
        var after = await ServerRun.OfAsync(changed);
        ArgsChanges.AssertDiffer(before, after);
    }
}
