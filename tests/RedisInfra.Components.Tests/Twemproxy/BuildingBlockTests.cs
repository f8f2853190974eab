using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components.Tests.Twemproxy;

/// <summary>NfsVolume, RedisStatefulSet and TwemproxyDeployment, alone and as parts of a topology.</summary>
public sealed class BuildingBlockTests
{
    private static readonly Dictionary<string, string> s_servers =
        new() { ["b"] = "10.0.0.2:6380:3", ["a"] = "a.example.org:6379" };

    [Fact]
    public async Task TwemproxyPool_OnNfs_IsMadeOfTheBlocks()
    {
        var parents = new Dictionary<string, string>();
        ResourceTransformationResult? See(ResourceTransformationArgs child)
        {
            parents[child.Resource.GetType().Name] = child.Options.Parent?.GetType().Name ?? "";
            return null;
        }

        await ClusterRun.OfAsync(
            () => _ = new TwemproxyPool("cache", Variants.Scenario(), new() { ResourceTransformations = { See } }));

        Assert.Equal("NfsVolume", parents["PersistentVolumeClaim"]);
        Assert.Equal("RedisStatefulSet", parents["NfsVolume"]);
        Assert.Equal("RedisStatefulSet", parents["StatefulSet"]);
        Assert.Equal("TwemproxyDeployment", parents["Deployment"]);
        Assert.Equal("TwemproxyPool", parents["RedisStatefulSet"]);
        Assert.Equal("TwemproxyPool", parents["TwemproxyDeployment"]);
        Assert.Equal("TwemproxyPool", parents["HealthCheck"]);
    }

    [Fact]
    public async Task NfsVolume_Alone_OnlyDeclaresAVolumeAndAPvcThatNameEachOther()
    {
        var run = await ClusterRun.OfAsync(() => _ = Volume());

        Assert.Equal(["files", "files-pv", "files-pvc"], run.Mocks.Requests.Select(request => request.Name).Order());
        var volume = JsonSerializer.SerializeToNode(run.Mocks.InputsOf("files-pv"))!;
        var pvc = JsonSerializer.SerializeToNode(run.Mocks.InputsOf("files-pvc"))!;
        Assert.Equal("Retain", $"{volume["spec"]!["persistentVolumeReclaimPolicy"]}");
        Assert.Equal($"{pvc["metadata"]!["name"]}", $"{volume["spec"]!["claimRef"]!["name"]}");
        Assert.Equal($"{volume["metadata"]!["name"]}", $"{pvc["spec"]!["volumeName"]}");
    }

    [Fact]
    public async Task NfsVolume_EverythingWrong_IsRefusedAtOnce()
    {
        var args = new NfsVolumeArgs { Server = "a/b", Path = "export", Size = "2GB", MountOptions = { "soft" } };

        var found = await NfsVolume.Check("Files", args).AllAsync();

        Assert.Equal([null, "Size", "Server", "Path", "MountOptions"], found.Select(finding => finding.Argument));
    }

    [Fact]
    public async Task RedisStatefulSet_OnAnNfsVolume_MountsItsPvc_AndMarksItsFolders()
    {
        var run = await ClusterRun.OfAsync(
            () => _ = new RedisStatefulSet("redis", new() { Server = { Storage = Volume().Storage } }));

        Assert.Single(run.Resources.OfType<NfsVolume>());
        var check = run.Mocks.SpecOf<DataCheckSpec>("redis-data-check");
        Assert.Equal(("files", "redis-folders"), (Assert.Single(check.Volumes).SharedClaim, check.FoldersSecret));
        Assert.Contains("claimName: files", ManifestYaml.Write(run.Mocks.InputsOf("redis-servers")));
    }

    /// <summary>Only then does a preview ask for the consent of both blocks before either changes.</summary>
    [Fact]
    public async Task RedisStatefulSet_InAPreview_KnowsItsAddresses()
    {
        var run =
            await ClusterRun.OfAsync(() => _ = new RedisStatefulSet("redis", new() { Shards = 2 }), preview: true);

        var servers = await OutputUtilities.GetValueAsync(run.Resources.OfType<RedisStatefulSet>().Single().Servers);
        Assert.Equal(["redis-0", "redis-1"], servers.Keys.Order());
        Assert.Equal("redis-1.redis-nodes.default.svc.cluster.local:6379", servers["redis-1"]);
    }

    [Fact]
    public void RedisStatefulSet_WithARestore_IsRefused() => Assert.Equal(
        ["RI2015 Server.Restore"],
        RedisStatefulSetRules.Check("redis", new() { Server = { Restore = Backups.RestoreTests.Usual() } })
            .Places());

    [Fact]
    public async Task TwemproxyDeployment_Alone_TakesItsRingFromItsFile()
    {
        var run = await ClusterRun.OfAsync(() => _ = new TwemproxyDeployment("cache", Proxies(s_servers)));

        var files = (ImmutableDictionary<string, object>)run.Mocks.InputsOf("cache-proxy-config")["files"];
        Assert.EndsWith(
            "  servers:\n   - a.example.org:6379:1 a\n   - 10.0.0.2:6380:3 b\n", $"{files["nutcracker.yml"]}");
        Assert.Contains("RING_FROM_FILE", ManifestYaml.Write(run.Mocks.InputsOf("cache-proxy")));
    }

    [Theory]
    [InlineData("a", "redis:6379")]
    [InlineData("a", "redis.example")]
    [InlineData("a", "redis.example:0")]
    [InlineData("a", "redis.example:6379:1001")]
    [InlineData("a", "redis://user:secret@redis.example:6379")]
    [InlineData("a b", "redis.example:6379")]
    [InlineData("a\n", "redis.example:6379")]
    public async Task TwemproxyDeployment_MalformedServer_IsRefused(string name, string address)
    {
        var found = await TwemproxyDeploymentRules.Check("cache", Proxies(new() { [name] = address })).AllAsync();

        Assert.StartsWith("Servers[", Assert.Single(found).Argument);
        Assert.DoesNotContain("secret", $"{found[0]}");
    }

    [Fact]
    public async Task TwemproxyDeployment_NothingSet_IsRefusedAtOnce()
    {
        var found = await TwemproxyDeploymentRules.Check("cache", new() { Servers = [] }).AllAsync();

        Assert.Equal(["Password", "Proxy.Image", "Servers"], found.Select(finding => finding.Argument));
    }

    private static NfsVolume Volume() => new("files", new() { Server = "nfs.example", Path = "/export" });

    private static TwemproxyDeploymentArgs Proxies(Dictionary<string, string> servers) =>
        new() { Servers = servers, Password = "short", Proxy = { Image = "twemproxy:0.5" } };
}
