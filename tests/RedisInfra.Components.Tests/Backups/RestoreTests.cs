using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Twemproxy;

namespace RedisInfra.Components.Tests.Backups;

public sealed class RestoreTests
{
    private static readonly RedisBackupTarget.S3 s_s3 = new() { Bucket = "backups" };

    internal static Dictionary<string, Action<RedisRestoreArgs>> Changes { get; } =
        new(ArgsTests.Common<RedisRestoreArgs>())
        {
            ["From"] = args => args.From = new RedisBackupTarget.Claim { Name = "backups" },
            ["Backup"] = args => args.Backup = "20261227T120000Z-3f9a1c",
            ["Files"] = args => (args.Backup, args.Files) = (null, ["dump.rdb"]),
            ["ServerImage"] = args => args.ServerImage = "mirror.example/redis:8.2.1",
            ["ServerMemory"] = args => args.ServerMemory = "9Gi",
        };

    internal static RedisRestoreArgs Usual() => new() { From = s_s3, Backup = "latest" };

    [Fact]
    public async Task Args_EachChanged_ChangesWhatIsDeclared()
    {
        Assert.Equal(
            ArgsChanges.Paths(typeof(RedisRestoreArgs)).Where(path => !path.StartsWith("Resources.")).Order(),
            Changes.Keys.Order());
        HashSet<string> declared = [];

        foreach (var (name, change) in Changes.Append(new("none", _ => { })))
        {
            var args = Usual();
            change(args);
            Assert.True(
                declared.Add(ArgsChanges.Declared(await ServerRun.OfAsync(new() { Server = { Restore = args } }))),
                name);
        }
    }

    [Fact]
    public async Task Check_EverythingWrong_FindsAllAtOnce()
    {
        var found = await RedisStandaloneRules.Check(new string('a', 47), new()
        {
            Server =
            {
                Restore = new()
                {
                    From = new RedisBackupTarget.S3 { Bucket = "backups", Folder = "/a" },
                    Backup = "yesterday",
                    Files = ["a.rdb", "a.rdb", "../b.rdb"],
                    Timeout = TimeSpan.Zero,
                    ServerImage = "redis",
                    EncryptionSecretName = "backup-key",
                },
            },
        }).AllAsync();

        Assert.Equal(
            [
                "RI2003 Server.Restore", "RI2003 Server.Restore.Backup", "RI2003 Server.Restore.Files",
                "RI2003 Server.Restore.From.Folder", "RI2003 Server.Restore.ServerImage",
                "RI2003 Server.Restore.Timeout", "RI2020 Server.Restore.EncryptionSecretName",
                "RI2020 Server.Restore.Files", "RI2026 Server.Restore.Files",
            ],
            found.Places().Order());
    }

    /// <summary>Each resource of the list waits for the one before it.</summary>
    [Theory]
    [InlineData("cluster", "restore-check backup-check topology restore service backup")]
    [InlineData("sentinel", "restore-check backup-check topology restore sentinel-service backup")]
    [InlineData("cluster", "restore-lock backup-check drain")]
    [InlineData("sentinel", "restore service")]
    [InlineData("standalone", "restore-check backup-check server restore service backup")]
    [InlineData("twemproxy", "a-restore-check b-restore-check a-backup-check a-topology a-restore service a-backup")]
    [InlineData("twemproxy", "b-topology b-restore service")]
    public async Task Restore_IsCheckedBeforeBackupsAndServers_AndRunsBeforeClientsAndSchedules(
        string topology, string order)
    {
        Dictionary<string, InputList<Resource>> waits = [];
        await ClusterRun.OfAsync(() => Declare(topology, new()
        {
            ResourceTransformations =
            {
                seen =>
                {
                    waits[seen.Resource.GetResourceName()] = seen.Options.DependsOn;
                    return null;
                },
            },
        }));

        var names = order.Split(' ').Select(role => $"cache-{role}").ToList();
        foreach (var (earlier, later) in names.Zip(names.Skip(1)))
        {
            List<string> before = [later];
            for (var i = 0; i < before.Count; i++)
            {
                var direct = await OutputUtilities.GetValueAsync(waits[before[i]].ToOutput());
                before.AddRange([.. direct.Select(resource => resource.GetResourceName()).Except(before)]);
            }

            Assert.Contains(earlier, before);
        }
    }

    [Theory]
    [InlineData("cluster", "cache-restore", "s3://backups/cache", 1)]
    [InlineData("sentinel", "cache-restore", "s3://backups/cache", 16)]
    [InlineData("standalone", "cache-restore", "s3://backups/cache", 32)]
    [InlineData("twemproxy", "cache-a-restore", "s3://backups/cache/a", 1)]
    [InlineData("twemproxy", "cache-b-restore", "s3://backups/old/main", 1)]
    public async Task Jobs_KnowTheFolderAndTheRoom_AndOnlyTheRestoreCanLogIn(
        string topology, string name, string place, int databases)
    {
        var run = await ClusterRun.OfAsync(() => Declare(topology, null));

        var (plan, job) = (PodOf(run.Mocks.InputsOf($"{name}-check")), PodOf(run.Mocks.InputsOf(name)));
        var settings = Document.Read<BackupSettings>(
            $"{job["containers"]![0]!["env"]!.AsArray()[^1]!["value"]}").Value!;
        Assert.Equal((place, databases), (settings.Place, settings.Restore!.Databases));
        Assert.InRange(settings.Restore.MaxMemory, 100 << 20, 512 << 20);
        Assert.Equal(
            topology == "twemproxy" ? settings.Servers.Select(server => server.Shard).Distinct() : null,
            RingFenceText.ReadLines("", $"{settings.Restore.Ring}".Split('\n'))?.Servers.Select(server => server.Name));
        Assert.Equal((false, true), ($"{plan}".Contains("cache-access"), $"{job}".Contains("cache-access")));

        static JsonNode PodOf(ImmutableDictionary<string, object> inputs) =>
            JsonSerializer.SerializeToNode(inputs["job"])!["template"]!["spec"]!;
    }

    [Fact]
    public async Task Lock_NoBackups_HasAJobThatLogsInAndNeedsNoStorage()
    {
        var run = await ClusterRun.OfAsync(new RedisClusterArgs());

        var job = JsonSerializer.Serialize(run.Mocks.InputsOf("cache-restore-lock")["job"]);

        Assert.Contains("cache-access", job);
        Assert.DoesNotContain("rclone", job);
    }

    private static void Declare(string topology, ComponentResourceOptions? options)
    {
        var (restore, backups, other) = (Usual(), ArgsTests.Usual(), Usual());
        other.From = new RedisBackupTarget.S3 { Bucket = "backups", Folder = "old/main" };
        _ = topology switch
        {
            "cluster" =>
                new RedisCluster("cache", new() { Server = { Restore = restore }, Backups = backups }, options),
            "sentinel" =>
                new RedisSentinel("cache", new() { Server = { Restore = restore }, Backups = backups }, options),
            "standalone" => new RedisStandalone(
                "cache",
                new() { Server = { Restore = restore, Config = { ["databases"] = "32" } }, Backups = backups },
                options),
            _ => (ComponentResource)new TwemproxyPool(
                "cache",
                new()
                {
                    Backups = backups,
                    Pools =
                    [
                        new() { Name = "a", Port = 20001, Server = { Restore = restore } },
                        new() { Name = "b", Shards = 1, ReplicasPerShard = 1, Server = { Restore = other } },
                    ],
                    Proxy = new() { Image = "registry.example/twemproxy:0.5.0" },
                },
                options),
        };
    }
}
