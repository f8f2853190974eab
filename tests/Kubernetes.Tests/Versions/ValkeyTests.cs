using RedisInfra.Cli.Common;
using static Kubernetes.Tests.Harness.TopologyTrial;

namespace Kubernetes.Tests.Versions;

/// <summary>The steps of docs/how-to/valkey.md.</summary>
public sealed class ValkeyTests : BackupLab
{
    private const string Valkey = "engine: valkey";
    private const string Fill = "-c EVAL \"redis.call('HSET', KEYS[1], 'f', 'v'); redis.call('EXPIRE', KEYS[1], 9000); "
        + "redis.call('XADD', KEYS[1] .. 'stream', '1-1', 'f', 'v')\" 1 {a}";

    [LabTheory]
    [InlineData("standalone")]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    [InlineData("twemproxy")]
    public Task Topology_LosesAPodAndChanges_LosesNoWrite(string topology) => RunAsync(topology, "valkey");

    [LabTheory]
    [InlineData("standalone", "7.2")]
    [InlineData("sentinel", "7.2")]
    [InlineData("cluster", "7.0")]
    [InlineData("twemproxy", "7.0")]
    public async Task Up_FromAnOlderRedis_LosesNoWrite_AndRefusesTheWayBack(string topology, string version)
    {
        var pod = PodOf(topology);
        var redis = $"image: {(version == "7.0" ? Lab.OldRedisImage : $"docker.io/lab/redis:{version}")}";
        Write(topology, redis);
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync(pod, Fill);
        await using var application = await ClientApp.InsideAsync(
            Project, ConnectionOf(topology), TimeSpan.FromMilliseconds(20));
        await application.GoesOnAsync();

        Write(topology, Valkey);
        (await Project.RunAsync("preview")).Succeeded().Says(
            $"Redis {version} becomes Valkey 9.1", "can't be taken back");
        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
            (await run.EndAsync(2 * CliProject.Limit)).Succeeded();
        await application.GoesOnAsync();

        Assert.Empty((await application.StopAsync()).Lost!);
        Assert.Contains("valkey_version:9.1", await Project.RedisAsync(pod, "INFO server"));
        Assert.DoesNotContain("lab/redis", await Project.KubectlAsync("get", "pods", "-o", "jsonpath={..image}"));
        await HasKeysAsync(pod);
        var starts = await Project.PodStartsAsync();
        Write(topology, redis);
        (await Project.RunAsync("up", "--yes")).Refused("RI4807 ", "Keep Valkey 9.1");
        Assert.Equal(starts, await Project.PodStartsAsync());
    }

    [LabFact]
    public async Task Up_FromANewerRedis_IsRefused_AndABackupMovesTheKeys()
    {
        await CreateClaimAsync();
        var old = $"{Name}: {{ topology: standalone, {Small}, {Claims}, {ToClaim}, {Never} }}";
        Project.WriteDeployments($"{old} }}");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync($"{Name}-0", Fill);
        var objects = await Project.UidsAsync();

        Project.WriteDeployments($"{old}, {Valkey} }}");
        (await Project.RunAsync("up", "--yes")).Refused("RI4807 ", "Keep Redis 8.8", "restore a backup");
        Assert.Equal(objects, await Project.UidsAsync());

        Project.WriteDeployments($"{old} }}");
        (await Project.RunAsync("backup", "run")).Succeeded();
        Project.WriteDeployments($$"""
            {{old}} }
            moved: { topology: standalone, {{Valkey}}, {{Small}}, {{Claims}}, {{ToClaim}}, {{Never}} },
              restore: { from: { claim: { name: backups, folder: {{Name}} } }, backup: latest } }
            """);
        (await Project.UpAsync()).Succeeded();
        await HasKeysAsync("moved-0");
        (await Project.RunAsync("backup", "run", "moved")).Succeeded();
        (await Project.RunAsync("backup", "verify", "moved")).Succeeded();
    }

    private void Write(string topology, string engine) =>
        Project.WriteDeployment(Name, $"{LinesOf(topology)}\n{engine}");

    private async Task HasKeysAsync(string pod)
    {
        Assert.Equal("v", await Project.RedisAsync(pod, "-c HGET {a} f"));
        Assert.InRange(int.Parse(await Project.RedisAsync(pod, "-c TTL {a}")), 7000, 9000);
        Assert.Equal("1", await Project.RedisAsync(pod, "-c XLEN {a}stream"));
    }
}
