using System.Text.Json;
using RedisInfra.Components;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

public sealed class StackFileTests
{
    [Fact]
    public async Task Read_SmallFile_LeavesTheRestToTheDefaults()
    {
        var args = await Stack.ArgsAsync<RedisClusterArgs>(
            """{ "orders": { "shards": 4, "storage": { "claims": { "size": "1Gi" } } } }""");

        Assert.Equal((4, 1), (args.Shards, args.ReplicasPerShard));
        Assert.Equal("1Gi", await SizeAsync(args));
        Assert.Equivalent(new RedisPersistence(), args.Server.Persistence, strict: true);
        // An object owns what is declared, even when it is empty.
        Assert.Null(args.DeclaredImagePullSecrets);
        Assert.Null(args.Service.DeclaredAnnotations);
        Assert.Null(args.Pod.DeclaredNodeSelector);
    }

    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = await Stack.ArgsAsync<RedisClusterArgs>(Stack.TextOf("every-key"));

        Assert.Equal((4, 2), (args.Shards, args.ReplicasPerShard));
        Assert.Equal((RedisWorkload.Single, RedisSpread.Required), (args.Workload, args.Placement.Spread));
        Assert.Equal("20Gi", await SizeAsync(args));
        var claims = Assert.IsType<RedisStorage.Claims>(args.Server.Storage);
        Assert.Equal(
            ("fast", RedisRetentionPolicy.Delete),
            (await Inputs.KnownAsync(claims.StorageClass), claims.RetentionPolicy));
        Assert.Equal(
            (RedisAofSync.Always, false), (args.Server.Persistence.AppendOnly, args.Server.Persistence.Snapshots));
        Assert.Equal(("1Gi", 60, RedisMaxMemoryPolicy.AllKeysLru),
            (await Inputs.KnownAsync(args.Server.Resources.Memory), args.Server.MaxMemoryPercent,
                args.Server.MaxMemoryPolicy));
        Assert.Equal(
            ("250m", "2"),
            (await Inputs.KnownAsync(args.Server.Resources.Cpu),
                await Inputs.KnownAsync(args.Server.Resources.CpuLimit)));
        Assert.Equal("a-password-of-some-length", await Inputs.KnownAsync(args.Password));
        Assert.Equal(
            (RedisServiceType.NodePort, 30379),
            (args.Service.Type, args.Service.NodePort));
        Assert.NotNull(args.Service.DeclaredAnnotations);
        Assert.Contains("slowlog-max-len=256", await Inputs.KnownAsync<string>(Inputs.Text(args.Server.Config)));
        Assert.Equal([false, true], args.Clients.Select(client => client.Namespace is not null));
        Assert.Equal("10.0.0.0/8", await Inputs.KnownAsync(Assert.Single(args.MetricsClients).Cidr));
        Assert.Equal(TimeSpan.FromSeconds(15), args.NodeTimeout);
        Assert.Equal(
            ("data", "registry.example/redis:7.2.5"),
            (await Inputs.KnownAsync(args.Namespace), await Inputs.KnownAsync(args.Image)));
        Assert.Equal(
            ("topology.kubernetes.io/zone", "example.internal"),
            (await Inputs.KnownAsync(args.Placement.TopologyKey), await Inputs.KnownAsync(args.ClusterDomain)));
        Assert.Equal(RedisEndpointType.Hostname, args.EndpointType);
        Assert.Equal("dedicated", await Inputs.KnownAsync(Assert.Single(args.Pod.Tolerations).Key));
        Assert.Equal("DoNotSchedule", await Inputs.KnownAsync(args.Placement.TopologySpread[0].WhenUnsatisfiable));
        Assert.NotNull(args.DeclaredImagePullSecrets);
        Assert.Equal(
            (RedisImagePullPolicy.Always, "high"),
            (args.ImagePullPolicy, await Inputs.KnownAsync(args.Pod.PriorityClass)));
        Assert.Equal(
            (1001, 1002),
            (args.Pod.UserId, args.Pod.GroupId));
        Assert.NotNull(args.Pod.DeclaredNodeSelector);
    }

    /// <summary>Each case is a file NAME.json and the whole refusal, NAME.txt.</summary>
    [Theory]
    [InlineData("unknown-keys")]
    [InlineData("wrong-types")]
    [InlineData("wrong-units")]
    [InlineData("out-of-range")]
    [InlineData("either-or")]
    [InlineData("names-and-images")]
    [InlineData("missing-keys")]
    [InlineData("standalone-wrong")]
    [InlineData("sentinel-wrong")]
    [InlineData("twemproxy-wrong")]
    [InlineData("zookeeper-wrong")]
    [InlineData("monitoring-wrong")]
    public Task Read_Wrong_RefusesAllAtOnce(string name) => Stack.CheckRefusalAsync(name);

    [Fact]
    public async Task Read_WrongSurroundings_RefusesAllAtOnce()
    {
        var images = JsonSerializer.Deserialize<JsonElement>("""{ "reddis": "a:1", "redis": "lab/redis" }""");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => StackFile.ReadAsync(
            "dev", new RawConfig(null, images)));

        Stack.CheckText("wrong-surroundings", refused.Message);
    }

    [Theory]
    [InlineData("\"short\"", "RI2011")]
    [InlineData("\"a password with spaces\"", "RI2003")]
    [InlineData("{ \"secure\": \"v1:abc:def\" }", "RI1102")]
    [InlineData("12345678901234567890", "RI1102")]
    public async Task Read_WrongPassword_IsNotShown(string password, string code)
    {
        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => Stack.ReadAsync($"{{ \"orders\": {{ \"password\": {password} }} }}"));

        Assert.StartsWith($"{code} Pulumi.dev.yaml: redis-infra:redis.orders.password: ", refused.Message);
        Assert.DoesNotContain(password.Trim('"'), refused.Message);
    }

    [Theory]
    [InlineData("own:1", null, "site:1", "own:1")]
    [InlineData(null, "7.2.5", "site:1", "site:1")]
    [InlineData(null, "7.2.5", null, "docker.io/library/redis:7.2.5")]
    [InlineData(null, null, null, Images.Redis)]
    public async Task Read_OwnSiteVersionOrNoImage_TakesTheFirst(
        string? own, string? version, string? site, string image)
    {
        var keys = new Dictionary<string, string?> { ["image"] = own, ["version"] = version }
            .Where(pair => pair.Value is not null).ToDictionary();

        var args = await Stack.ArgsAsync<RedisClusterArgs>(
            JsonSerializer.Serialize(new { orders = keys }),
            site is null ? null : JsonSerializer.Serialize(new { redis = site }));

        Assert.Equal(image, await Inputs.KnownAsync(args.Image));
    }

    [Fact]
    public async Task Read_EmptyPasswordThatIsAllowed_IsNone()
    {
        var args = await Stack.ArgsAsync<RedisClusterArgs>("""{"a": {"password": "", "allowWeakPasswords": true}}""");

        Assert.Equal("", await Inputs.KnownAsync(args.Password));
    }

    [Theory]
    [InlineData("", """{ "redis": "site:1" }""", Images.Valkey)]
    [InlineData("", """{ "redis": "site:1", "valkey": "site:2" }""", "site:2")]
    [InlineData(""", "version": "8.1.9" """, null, "docker.io/valkey/valkey:8.1.9")]
    public async Task Read_Valkey_TakesNoImageOfRedis(string more, string? site, string image)
    {
        var args = await Stack.ArgsAsync<RedisClusterArgs>($$"""{ "a": { "engine": "valkey"{{more}} } }""", site);

        Assert.Equal(image, await Inputs.KnownAsync(args.Image));
    }

    /// <summary>The example is what the sixth scenario says.</summary>
    [Fact]
    public async Task Read_SixthScenario_IsAClusterOnNfs()
    {
        var args = await Stack.ScenarioAsync<RedisClusterArgs>("cluster-on-nfs");

        Assert.Equal(
            (3, 1, RedisWorkload.PerShard, RedisSpread.Preferred),
            (args.Shards, args.ReplicasPerShard, args.Workload, args.Placement.Spread));
        Assert.True(Assert.IsType<RedisStorage.Nfs>(args.Server.Storage).ExportPerMember);
        Assert.Equal(RedisAofSync.EverySecond, args.Server.Persistence.AppendOnly);
    }

    private static Task<string?> SizeAsync(RedisClusterArgs args) =>
        Inputs.KnownAsync(VolumeBuilder.SizeOf(args.Server.Storage));
}
