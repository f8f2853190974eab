using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components.Tests.Backups;

/// <summary>The sizes of the Jobs, and the backups before a deletion.</summary>
public sealed class BackupJobsTests
{
    [Theory]
    [InlineData("cache-backup", 3, false)]
    [InlineData("cache-backup-test", 10, false)]
    [InlineData("cache-backup", 3, true)]
    public async Task CronJob_ThreeShardsOf20Gi_HasTimeAndRoomForThem(string name, int minHours, bool hasPvc)
    {
        var backups = ArgsTests.Usual();
        if (hasPvc)
            backups.ScratchSize = "70Gi";
        var args = new RedisClusterArgs { Backups = backups, Server = { Resources = new() { Memory = "20Gi" } } };

        var run = await ClusterRun.OfAsync(() => _ = new RedisCluster("cache", args));

        var job = InputOf(run, name, "spec")!["jobTemplate"]!["spec"]!;
        var pod = job["template"]!["spec"]!;
        var resources = pod["containers"]![0]!["resources"]!;
        var scratch = pod["volumes"]!.AsArray().Single(volume => $"{volume!["name"]}" == "scratch")!;
        Assert.True((double)job["activeDeadlineSeconds"]! >= minHours * 3600);
        Assert.Equal(hasPvc ? "256Mi" : "1Gi", $"{resources["requests"]![JobSize.DiskResource]}");
        Assert.Equal(hasPvc ? "256Mi" : "61696Mi", $"{resources["limits"]![JobSize.DiskResource]}");
        Assert.Equal(hasPvc ? "" : "61696Mi", $"{scratch["emptyDir"]?["sizeLimit"]}");

        // The provider resizes a Job by changing its JSON, and must arrive at the fields that are declared.
        var declared = new BackupJob("prod", name, job);
        var settings = declared.ReadSettings()!;
        var resized = declared.With(settings with { Size = JobLimits.WithoutSnapshots }).With(settings);
        Assert.Equal(job.ToJsonString(), resized.Spec.ToJsonString());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task LastCheck_KnowsWhichPoolsLoseTheirData_UnlessThatIsTurnedOff(bool beforeChanges)
    {
        var backups = ArgsTests.Usual();
        backups.BeforeChanges = beforeChanges;
        var args = new TwemproxyPoolArgs
        {
            Backups = backups,
            Proxy = new() { Image = "registry.example/twemproxy:0.5.0" },
            Pools =
            [
                Pool("kept", 1, new RedisStorage.Claims()),
                Pool("nfs", 2, new RedisStorage.Nfs { Server = "nfs.example", Path = "/a" }),
                Pool("deleted", 3, new RedisStorage.Claims { RetentionPolicy = RedisRetentionPolicy.Delete }),
                Pool("ephemeral", 4, new RedisStorage.Ephemeral()),
                Pool("memory", 5, new RedisStorage.Claims()),
            ],
        };
        args.Pools[^1].Server.Persistence = RedisPersistence.None;

        var run = await ClusterRun.OfAsync(() => _ = new TwemproxyPool("cache", args));

        var declared = SpecJson.Read<FinalBackup[]>(
            InputOf(run, "cache-last-check", FinalBackup.InputName) ?? new JsonArray());
        Assert.Equal(
            beforeChanges ? ["cache-deleted-backup", "cache-ephemeral-backup", "cache-memory-backup"] : [],
            declared.Where(backup => backup.IsNeeded).Select(backup => backup.CronJob).Order());

        static TwemproxyServerPoolArgs Pool(string name, int number, RedisStorage storage) =>
            new() { Name = name, Port = 20000 + number, Shards = 1, Server = { Storage = storage } };
    }

    private static JsonNode? InputOf(ClusterRun run, string resource, string input) =>
        JsonSerializer.SerializeToNode(run.Mocks.InputsOf(resource).GetValueOrDefault(input));
}
