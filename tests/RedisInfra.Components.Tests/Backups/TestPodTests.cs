using System.Text.Json;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Files;

namespace RedisInfra.Components.Tests.Backups;

public sealed class TestPodTests
{
    [Fact]
    public async Task TestServer_HasTheSettingsAndTheLimitOfAMaster_ButNoPassword()
    {
        var args = new RedisClusterArgs
        {
            Backups = ArgsTests.Usual(),
            Server =
            {
                MaxMemoryPolicy = RedisMaxMemoryPolicy.AllKeysLru,
                Config = { ["maxmemory-clients"] = "7mb", ["min-replicas-to-write"] = "1" },
            },
        };

        var run = await ClusterRun.OfAsync(() => _ = new RedisCluster("cache", args));

        var cronJob = JsonSerializer.SerializeToNode(run.Mocks.InputsOf("cache-backup-test")["spec"])!;
        var pod = cronJob["jobTemplate"]!["spec"]!["template"]!["spec"]!;
        var test = Document.Read<BackupSettings>(
            $"{pod["containers"]![0]!["env"]!.AsArray()[^1]!["value"]}").Value!.Test!;
        var config = ConfigText.Settings(test.Request.Config);
        Assert.Equal(("allkeys-lru", SystemUser.Restore.Rules), (test.Request.Policy, test.UserRules));
        Assert.Equal(($"{test.Request.MaxMemory}", "7mb"), (config["maxmemory"], config["maxmemory-clients"]));
        Assert.DoesNotContain("min-replicas-to-write", config.Keys);
        Assert.DoesNotContain("cache-access", $"{pod}");
        Assert.Equal(
            ["server 396Mi 396Mi", "test-server 396Mi 512Mi"],
            from container in pod["initContainers"]!.AsArray().Skip(1)
            let resources = container!["resources"]!
            select $"{container["name"]} {resources["requests"]!["memory"]} {resources["limits"]!["memory"]}");
    }
}
