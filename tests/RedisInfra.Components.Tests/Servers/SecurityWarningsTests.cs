namespace RedisInfra.Components.Tests.Servers;

public sealed class SecurityWarningsTests
{
    [Fact]
    public async Task Warnings_Defaults_AreNone() => Assert.Empty(await CodesAsync(new()));

    /// <summary>Sentinels ignore what is published at the members.</summary>
    [Fact]
    public async Task Warnings_UserMayPublishInEveryChannel_AreNone() =>
        Assert.Empty(await CodesAsync(new() { Users = [new() { Name = "app", Rules = "&* +@all" }] }));

    [Fact]
    public async Task Warnings_RiskyArguments_AreAllReported() => Assert.Equal(
        ["RI2390", "RI2391", "RI2393", "RI2391"],
        [
            .. await CodesAsync(new() { Server = { Config = { ["Enable-Debug-Command"] = "local" } } }),
            .. await CodesAsync(
                new() { NetworkPolicy = false, Server = { Config = { ["enable-module-command"] = "no" } } }),
            .. await CodesAsync(new() { Tls = new() { Issuer = "all", IssuerKind = "ClusterIssuer" } }),
            .. await CodesAsync(new() { NetworkPolicy = false, Tls = new() }),
        ]);

    [Fact]
    public async Task Warnings_ProtectionIsOffInUnsupportedConfig_AreReportedToo() =>
        Assert.Equal(["RI2390"], await CodesAsync(
            new() { Server = { UnsupportedConfig = { ["enable-module-command"] = "yes" } } }));

    [Fact]
    public async Task Warnings_VulnerableImages_NameEachArgumentOnce()
    {
        const string Old = "redis:7.4.2";
        Violations[] topologies =
        [
            RedisClusterRules.WarnOfAttacks(new RedisClusterArgs { Image = Old }, new("cluster")),
            RedisSentinelRules.WarnOfAttacks(
                new() { Image = Old, Proxy = new() { Image = Old } }, new("sentinel")),
            SecurityWarnings.Check(new RedisStandaloneArgs { Image = Old }, new("standalone")),
            TwemproxyPoolRules.Warn("cache", new() { Image = Old, Proxy = new() { Image = Old } }),
            ZookeeperRules.WarnOfAttacks(new() { Image = "zookeeper:3.9.3" }, new("zookeeper")),
        ];

        var warnings = await Task.WhenAll(topologies.Select(found => found.AllAsync()));

        Assert.Equal([1, 2, 1, 2, 1], warnings.Select(found => found.Count(warning => warning.Code == "RI2070")));
    }

    private static async Task<List<string>> CodesAsync(RedisClusterArgs args)
    {
        var found = new Violations("cache");
        RedisClusterRules.WarnOfAttacks(args, found);
        RedisSentinelRules.WarnOfAttacks(new() { Users = args.Users }, found);
        ZookeeperRules.WarnOfAttacks(new() { NetworkPolicy = args.NetworkPolicy, Tls = args.Tls }, found);
        return [.. (await found.AllAsync()).Select(warning => warning.Code).Distinct()];
    }
}
