using System.Collections;
using System.Text.Json;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Components.Tests.Twemproxy;

public sealed class TwemproxyPoolTests
{
    [Fact]
    public async Task Declare_Scenario_MakesThisTree()
    {
        var tree = new List<string>();
        await ClusterRun.OfAsync(() => _ = new TwemproxyPool("cache", Variants.Scenario(), new()
        {
            ResourceTransformations =
            {
                seen =>
                {
                    var parent = seen.Options.Parent?.GetResourceName() ?? "-";
                    tree.Add($"{parent} > {seen.Resource.GetResourceType()} {seen.Resource.GetResourceName()}");
                    return null;
                },
            },
        }));

        Assert.Equal(
            [
                "- > redisinfra:index:TwemproxyPool cache",
                "cache > kubernetes:core/v1:ConfigMap cache-mark",
                "cache > kubernetes:core/v1:Service cache-shards",
                "cache > kubernetes:core/v1:ServiceAccount cache-account",
                "cache > kubernetes:core/v1:ServiceAccount cache-backup-account",
                "cache > kubernetes:networking.k8s.io/v1:NetworkPolicy cache-backup-policy",
                "cache > kubernetes:networking.k8s.io/v1:NetworkPolicy cache-proxy-policy",
                "cache > kubernetes:networking.k8s.io/v1:NetworkPolicy cache-shards-policy",
                "cache > random:index/randomPassword:RandomPassword cache-own-random",
                "cache > redisinfra:index:ClusterIdentityCheck cache-first-check",
                "cache > redisinfra:index:Credentials cache-access",
                "cache > redisinfra:index:DataImportCheck cache-alpha-restore-lock",
                "cache > redisinfra:index:Drain cache-alpha-drain",
                "cache > redisinfra:index:GeneratedPassword cache-own-password",
                "cache > redisinfra:index:HealthCheck cache-last-check",
                "cache > redisinfra:index:NfsCheck cache-nfs-check",
                "cache > redisinfra:index:PodFiles cache-agent",
                "cache > redisinfra:index:PodFiles cache-auth",
                "cache > redisinfra:index:PodFiles cache-binding-alpha",
                "cache > redisinfra:index:Preflight cache-preflight",
                "cache > redisinfra:index:RedisStatefulSet cache-alpha",
                "cache > redisinfra:index:Rollout cache-proxy-rollout",
                "cache > redisinfra:index:Topology cache-alpha-topology",
                "cache > redisinfra:index:TwemproxyDeployment cache-proxy",
                "cache-alpha > kubernetes:apps/v1:StatefulSet cache-alpha",
                "cache-alpha > kubernetes:policy/v1:PodDisruptionBudget cache-alpha-budget",
                "cache-alpha > redisinfra:index:DataCheck cache-alpha-data-check",
                "cache-alpha > redisinfra:index:NfsVolume cache-alpha-nfs",
                "cache-alpha > redisinfra:index:PodFiles cache-alpha-config",
                "cache-alpha > redisinfra:index:Rollout cache-alpha-rollout",
                "cache-alpha > redisinfra:index:Volumes cache-alpha-volumes",
                "cache-alpha-nfs > kubernetes:core/v1:PersistentVolume cache-alpha-nfs-pv",
                "cache-alpha-nfs > kubernetes:core/v1:PersistentVolumeClaim cache-alpha-nfs-pvc",
                "cache-proxy > kubernetes:apps/v1:Deployment cache-proxy",
                "cache-proxy > kubernetes:core/v1:Service cache-service",
                "cache-proxy > kubernetes:core/v1:Service cache-stats",
                "cache-proxy > kubernetes:policy/v1:PodDisruptionBudget cache-proxy-budget",
                "cache-proxy > redisinfra:index:PodFiles cache-proxy-config",
            ],
            tree.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Outputs_TwoPools_HaveTheirShapes()
    {
        var pool = ProxyRun.PoolOf(await ProxyRun.OfAsync(Variants.Args("everything")));

        var endpoints = await OutputUtilities.GetValueAsync(pool.Endpoints);
        Assert.Equal("cache.data.svc:22121", endpoints["carts"]);
        Assert.Equal("cache.data.svc:22122", endpoints["pages"]);
        var connections = await OutputUtilities.GetValueAsync(pool.ConnectionStrings);
        Assert.Equal(
            $"cache.data.svc:22122,proxy=Twemproxy,keepAlive=10,password={RecordingMocks.GeneratedPassword}",
            connections["pages"]);
        Assert.True(await Output.IsSecretAsync(pool.ConnectionStrings));
        Assert.False(await Output.IsSecretAsync(pool.Endpoints));
        var shards = await OutputUtilities.GetValueAsync(pool.Shards);
        Assert.Equal(
            "cache-pages-0.cache-shards.data.svc.example.internal:6379 "
            + "cache-pages-1.cache-shards.data.svc.example.internal:6379",
            string.Join(' ', shards["pages"]));
        Assert.Equal("cache-proxies.data.svc:22999", await OutputUtilities.GetValueAsync(pool.StatsEndpoint));
        Assert.Equal("cache-auth", await OutputUtilities.GetValueAsync(pool.AuthSecretName));
        Assert.Equal("data", await OutputUtilities.GetValueAsync(pool.Namespace));
    }

    /// <summary>A shard is a set of its own, the ring has its name, proxies ask its Sentinels who is master.</summary>
    [Fact]
    public async Task Declare_Replicas_ShardsAreSetsThatProxiesFollow()
    {
        var args = Variants.Scenario();
        args.Pools = [new TwemproxyServerPoolArgs { Name = "alpha", Shards = 2, ReplicasPerShard = 1 }];
        var run = await ProxyRun.OfAsync(args);

        Assert.Equal(
            ["cache-alpha-0", "cache-alpha-1"],
            run.Resources.OfType<RedisSentinel>().Select(set => set.GetResourceName()).Order());
        Assert.DoesNotContain(run.Resources, resource => resource.GetResourceName() == "cache-alpha");
        Assert.Contains("   - cache-alpha-1:6379:1 cache-alpha-1\n", ProxyRun.ConfigOf(run));
        const string domain = "cache-alpha-1-nodes.default.svc.cluster.local:6379";
        string[] members = [$"cache-alpha-1-0.{domain}", $"cache-alpha-1-1.{domain}"];
        Assert.Equal(members, DeclaredPool(run).Members["cache-alpha-1"].Select(member => member.Endpoint));
        Assert.Equal(
            string.Join(',', members),
            (await OutputUtilities.GetValueAsync(ProxyRun.PoolOf(run).Shards))["alpha"][1]);
        var pod = ProxyRun.PodOf(run, "cache-proxy");
        var told = ProxyRun.List(pod["containers"]).Concat(ProxyRun.List(pod["initContainers"]))
            .SelectMany(container => ProxyRun.List(container["env"])).Where(one => one.Contains("value"))
            .ToDictionary(one => (string)one["name"]!, one => (string)one["value"]!);
        Assert.Equal("/run/redisinfra/masters", told["HOSTALIASES"]);
        Assert.EndsWith(" *-sentinel-2.*-sentinels.default.svc.cluster.local.:26379", told["SHARD_SENTINELS"]);
    }

    [Fact]
    public async Task Declare_TwoInstances_ShareNoName()
    {
        var run = await ClusterRun.OfAsync(() =>
        {
            _ = new TwemproxyPool("cache", Variants.Args("everything"));
            _ = new TwemproxyPool("orders", Variants.Args("everything"));
        });

        Assert.Distinct(run.Mocks.Requests.Select(request => (request.Type, request.Name)));
        Assert.Distinct(run.Mocks.Requests
            .Where(request => request.Inputs.ContainsKey("metadata"))
            .Select(request => (request.Type, ((IDictionary)request.Inputs["metadata"])["name"])));
    }

    [Fact]
    public async Task Preview_UnknownInputs_DeclaresTheWholeTree()
    {
        var known = await ProxyRun.OfAsync(Variants.Scenario());
        var args = Variants.Scenario();
        args.Namespace = OutputUtilities.CreateUnknown("data");
        args.Password = OutputUtilities.CreateUnknown("a-password-to-come");
        args.Pools[0].Server.Config = new InputMap<string> { ["slowlog-max-len"] = OutputUtilities.CreateUnknown("1") };
        var run = await ProxyRun.OfAsync(args, preview: true);

        Assert.Equal(
            known.Mocks.Requests.Select(r => r.Name).Order(StringComparer.Ordinal),
            run.Mocks.Requests.Select(r => r.Name).Order(StringComparer.Ordinal));
        Assert.False(await OutputUtilities.GetIsKnownAsync(ProxyRun.PoolOf(run).Endpoints));
    }

    /// <summary>Who uses an output comes after proxies that serve.</summary>
    [Fact]
    public async Task Outputs_Declared_DependOnTheService() => Assert.Contains(
        await OutputUtilities.GetDependenciesAsync(
            ProxyRun.PoolOf(await ProxyRun.OfAsync(Variants.Scenario())).Endpoints),
        resource => resource.GetResourceName() == "cache-service");

    /// <summary>The provider writes its ring into the shards, and a proxy compares that with its own file.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Declare_ShardsOfTheTopology_AreThoseOfTheProxies(int replicas)
    {
        var args = Variants.Scenario();
        args.Pools = [new TwemproxyServerPoolArgs { Name = "alpha", Shards = 2, ReplicasPerShard = replicas }];

        var run = await ProxyRun.OfAsync(args);

        Assert.All(DeclaredPool(run).Shards, shard => Assert.Contains($"   - {shard}\n", ProxyRun.ConfigOf(run)));
    }

    private static PoolSpec DeclaredPool(ClusterRun run)
    {
        var inputs = run.Mocks.InputsOf("cache-alpha-topology");
        var spec = SpecJson.Read<PoolSpec>(JsonSerializer.SerializeToNode(inputs["spec"]));
        return spec.WithDomain((string)inputs["domain"]);
    }
}
