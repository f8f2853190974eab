using System.Collections;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Security;

/// <summary>The outputs and the Secrets with which applications connect.</summary>
public sealed class ServiceBindingTests
{
    private const string Password = "with:@/#?%-in-the-middle", Escaped = "with%3A%40%2F%23%3F%25-in-the-middle";

    private static readonly RedisUserArgs s_user = new() { Name = "app", Rules = "~* +@read", Password = Password + 2 };

    [Fact]
    public async Task Outputs_OfAServer_ServeAnyClient()
    {
        var (_, server) = await RunAsync(() => new RedisStandalone("cache", new() { Password = Password }));

        Assert.Equal(("cache.default.svc", 6379), (await ValueAsync(server.Host), await ValueAsync(server.Port)));
        Assert.Equal(("default", Password), (await ValueAsync(server.User), await ValueAsync(server.Password)));
        Assert.Equal($"redis://default:{Escaped}@cache.default.svc:6379", await ValueAsync(server.Uri));
        Assert.True(await Output.IsSecretAsync(server.Uri) && await Output.IsSecretAsync(server.Password));
        Assert.Null(await ValueAsync(server.CaCertificate));
        Assert.Equal("cache-binding", await ValueAsync(server.BindingSecretName));
    }

    [Fact]
    public async Task Secrets_OfUsersWithSimilarNames_StayApart()
    {
        List<RedisUserArgs> users =
            [s_user, new() { Name = "App", Rules = "~*" }, new() { Name = "a_b.", Rules = "~*" }];

        var (run, cluster) = await RunAsync(() => new RedisCluster("cache", new() { Users = users, Tls = new() }));

        var names = await ValueAsync(cluster.BindingSecretNames);
        Assert.Equal(3, names.Values.Distinct().Count(Naming.IsLabel));
        var keys = KeysOf(run, names["app"]);
        Assert.Equal($"rediss://app:{Escaped}2@cache.default.svc:6380", keys["uri"]);
        Assert.Equal("true", keys["ssl"]);
        Assert.Equal(
            $"cache.default.svc:6380,ssl=true,checkCertificateRevocation=false,keepAlive=10,"
            + $"user=app,password={Password}2",
            keys["connectionString"]);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("~* +@read", false)]
    [InlineData("~* +@read +@write +@transaction", false)]
    [InlineData("~* +@read +@write +@connection -@dangerous", true)]
    [InlineData("~* +incr +multi", true)]
    public async Task Warnings_UserMayWriteWithoutTransactions_SayThat(string? rules, bool warns)
    {
        var user = new RedisUserArgs { Name = "app", Rules = rules is null ? null : (Input<string>)rules };

        var warnings = await SecurityWarnings.Check(new RedisStandaloneArgs { Users = [user] }, new("a")).AllAsync();

        Assert.Equal(warns, warnings.Any(warning => warning.Code == "RI2396"));
    }

    [Fact]
    public async Task Secret_OfAUserThatSentinelsDontKnow_HasNoOtherPassword()
    {
        var (run, set) = await RunAsync(
            () => new RedisSentinel("cache", new() { Password = Password, Users = [s_user], Proxy = null }));

        Assert.Equal(Password, KeysOf(run, "cache-binding")["sentinelPassword"]);
        var keys = KeysOf(run, "cache-binding-app");
        Assert.DoesNotContain(Password, keys.Values.Cast<string>());
        Assert.Equal(string.Join(',', await ValueAsync(set.SentinelAddresses)), keys["sentinels"]);
        Assert.Equal($"redis+sentinel://app:{Escaped}2@cache-sentinel.default.svc:26379/cache", keys["uri"]);
    }

    [Fact]
    public async Task Secrets_OfTwemproxy_AreOneForEachPool()
    {
        var run = await ClusterRun.OfAsync(() => MonitoredTopologies.Declare("twemproxy", null));

        Assert.Equal(
            ["cache-binding-a", "cache-binding-b"],
            run.Mocks.Requests.Select(request => request.Name!).Where(name => name.Contains("binding")).Order());
        var keys = KeysOf(run, "cache-binding-a");
        Assert.Equal(("20001", false), (keys["port"], keys.Contains("username")));
    }

    [Fact]
    public async Task Outputs_WithoutAPassword_HaveNone()
    {
        var (_, server) = await RunAsync(
            () => new RedisStandalone("cache", new() { Password = "", AllowWeakPasswords = true }));

        Assert.Null(await ValueAsync(server.Password));
        Assert.Equal("redis://cache.default.svc:6379", await ValueAsync(server.Uri));
    }

    private static async Task<(ClusterRun Run, T Component)> RunAsync<T>(Func<T> declare)
    {
        T component = default!;
        return (await ClusterRun.OfAsync(() => component = declare()), component);
    }

    private static Task<T> ValueAsync<T>(Output<T> output) => OutputUtilities.GetValueAsync(output);

    private static IDictionary KeysOf(ClusterRun run, string secret) =>
        (IDictionary)run.Mocks.InputsOf(secret)["files"];
}
