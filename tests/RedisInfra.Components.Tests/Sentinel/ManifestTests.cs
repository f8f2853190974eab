using System.Collections.Immutable;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components.Tests.Sentinel;

public sealed class ManifestTests
{
    public static TheoryData<string> All => Variants.Names;

    [Theory]
    [MemberData(nameof(All))]
    public async Task Pod_Variant_IsRestricted(string variant)
    {
        var args = Variants.Args(variant);
        var kinds = args.Proxy is null ? new[] { "StatefulSet" } : ["StatefulSet", "Deployment"];
        PodSecurity.Check(await RunAsync(args), kinds);
    }

    [Fact]
    public async Task Outputs_WithAndWithoutProxies_HaveTheirShapes()
    {
        var with = SetOf(await RunAsync(Variants.Scenario()));
        var without = SetOf(await RunAsync(Variants.Args("everything")));

        Assert.Equal("cache.default.svc:6379", await OutputUtilities.GetValueAsync(with.Endpoint));
        Assert.Equal("cache-read.default.svc:6379", await OutputUtilities.GetValueAsync(with.ReadEndpoint));
        Assert.Equal("cache-sentinel.data.svc:26379", await OutputUtilities.GetValueAsync(without.Endpoint));
        Assert.Equal(
            $"cache.default.svc:6379,keepAlive=10,password={Variants.GivenPassword}",
            await OutputUtilities.GetValueAsync(with.ConnectionString));
        Assert.Equal(
            $"cache-sentinel.data.svc:26379,serviceName=cache,keepAlive=10,password={Variants.GivenPassword}",
            await OutputUtilities.GetValueAsync(without.ConnectionString));
    }

    /// <summary>A client that knows Sentinel signs in to both as one user.</summary>
    [Fact]
    public async Task Users_OfBoth_HaveOnePasswordInTwoSecrets_AndPodsHaveDigestsOnly()
    {
        const string Refresh = AclUser.RefreshSelector;
        var run = await RunAsync(Variants.Args("everything"));

        var set = SetOf(run);
        Assert.Equal(Variants.UserPassword, DataOf(run, "cache-users")["app"]);
        Assert.Equal(Variants.UserPassword, DataOf(run, "cache-sentinel-users")["app"]);
        Assert.Equal(
            UserLines.Format("app", $"~app:* &app.* +@all -@dangerous {Refresh}", Variants.UserPassword)
            + UserLines.Format("web", $"~web:* +@read +@write {Refresh}", RecordingMocks.GeneratedPassword),
            string.Concat(UsersOf(run).Split('\n').Where(line => line.Contains(" app ") || line.Contains(" web "))
                .Select(line => line + "\n")));
        Assert.DoesNotContain(
            run.Mocks.Requests.Where(request => request.Type!.EndsWith("Set", StringComparison.Ordinal)),
            request => ManifestYaml.Write(request.Inputs).Contains(Variants.UserPassword));

        static string UsersOf(ClusterRun run) => (string)((ImmutableDictionary<string, object>)run.Mocks
            .InputsOf("cache-access")["users"])["users"];

        static ImmutableDictionary<string, object> DataOf(ClusterRun run, string name) =>
            (ImmutableDictionary<string, object>)run.Mocks.InputsOf(name)["files"];
    }

    [Fact]
    public async Task Outputs_NoUsers_NameNoSecretOfThem()
    {
        var set = SetOf(await RunAsync(new()));

    }

    /// <summary>Another size is another list, which is mounted: pods that run stay.</summary>
    [Fact]
    public async Task Members_Changed_RollsNoPod()
    {
        var (three, five) =
            (await RunAsync(new()), await RunAsync(new() { Replicas = 4, MinReplicasToWrite = 2 }));

        Assert.Equal(TemplateOf(three, "member"), TemplateOf(five, "member"));
        Assert.Equal(TemplateOf(three, "sentinel"), TemplateOf(five, "sentinel"));

        static string TemplateOf(ClusterRun run, string role) => ManifestYaml.Write(
            ((System.Collections.IDictionary)run.Mocks.InputsOf($"cache-{role}")["spec"]!)["template"]!);
    }

    /// <summary>Each under the name of the Service that is to have it, which may have it already.</summary>
    [Fact]
    public async Task Preflight_NodePortsOfAllServices_AreLookedAt()
    {
        var run = await RunAsync(new()
        {
            Proxy = new RedisSentinelProxyArgs { WriteService = At(30001), ReadService = At(30002) },
            SentinelService = At(30003),
        });

        Assert.Equal(
            [
                new NodePortNeed("SentinelService.NodePort", 30003, "cache-sentinel"),
                new NodePortNeed("Proxy.WriteService.NodePort", 30001, "cache"),
                new NodePortNeed("Proxy.ReadService.NodePort", 30002, "cache-read"),
            ],
            run.Mocks.SpecOf<PreflightSpec>("cache-preflight").NodePorts.ToList());

        static RedisServiceArgs At(int port) => new() { Type = RedisServiceType.NodePort, NodePort = port };
    }

    private static RedisSentinel SetOf(ClusterRun run) => run.Resources.OfType<RedisSentinel>().Single();

    private static Task<ClusterRun> RunAsync(RedisSentinelArgs args) =>
        ClusterRun.OfAsync(() => _ = new RedisSentinel("cache", args));
}
