namespace Kubernetes.Tests.Backups;

/// <summary>
/// One update changes three deployments: a server that already runs gets backups, a Sentinel set gets another NFS
/// export for its backups, and a pool loses a shard. Then a pool is removed, and everything is destroyed.
/// </summary>
public sealed class BackupChangeTests : BackupLab
{
    private const string Storage = "storage: { claims: { size: 100Mi } }";
    private const string DeletedStorage = "storage: { claims: { size: 100Mi, retentionPolicy: Delete } }";

    [LabFact]
    public async Task Up_NewScheduleNewTargetAndNewRing_EachHasItsBackups()
    {
        await Project.CreateClaimAsync("backups");
        var firstExport = CreateExport("first");
        Write(serverBackups: "", firstExport, poolShards: 2);
        (await Project.UpAsync()).Succeeded();
        await SetIsBackedUpToAsync(firstExport);
        await Project.RedisAsync("server-0", "SET a 1");
        var serverUid = await Project.UidAsync("server-0");

        var secondExport = CreateExport("second");
        const string serverBackups = $"{ToClaim}, schedule: '* * * * *', scratchSize: 100Mi }}";
        Write(serverBackups, secondExport, poolShards: 1);
        (await Project.RunAsync("up", "--yes")).Succeeded()
            .Says("the servers already run", "has 1 key in", "gets a PVC of 100.0 MiB");

        await SetIsBackedUpToAsync(secondExport);
        await EachPoolHasItsOwnBackupsAsync();
        await ServerIsBackedUpOnItsScheduleAsync();
        Assert.Equal(serverUid, await Project.UidAsync("server-0"));

        await WriteThroughProxyAsync(port: 22121);
        Write(serverBackups, secondExport, poolShards: 0);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            "a backup of cache/alpha is taken before its data is deleted", "cache/alpha was backed up to",
            "has 1 key in");

        await DestroyTakesBackupsFirstAsync();
        Assert.Single(secondExport.GetFiles("manifest.json", SearchOption.AllDirectories));
        Assert.NotNull(await Project.GetAsync("PersistentVolumeClaim", "backups"));
    }

    private static string Alpha(int shards) =>
        shards == 0 ? "" : $"alpha: {{ port: 22121, shards: {shards}, {DeletedStorage}, {Small} }}";

    private void Write(string serverBackups, DirectoryInfo setExport, int poolShards) => Project.WriteDeployments($$"""
        server:
          topology: standalone
          {{DeletedStorage}}
          {{Small}}
          {{serverBackups}}
        set:
          topology: sentinel
          replicasPerShard: 1
          proxy: none
          {{Storage}}
          {{Small}}
          backups:
            to: { nfs: { server: 10.250.0.2, path: /export/{{Project.Namespace}}/{{setExport.Name}} } }
            {{Never}}
        cache:
          topology: twemproxy
          proxy: { {{Small}} }
          pools:
            {{Alpha(poolShards)}}
            beta: { port: 22122, shards: 1, replicasPerShard: 1, {{DeletedStorage}}, {{Small}} }
          {{ToClaim}}, {{Never}} }
        """);

    private DirectoryInfo CreateExport(string name)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Export, name));
        folder.UnixFileMode |= UnixFileMode.OtherWrite;
        return folder;
    }

    private async Task SetIsBackedUpToAsync(DirectoryInfo export)
    {
        (await Project.RunAsync("backup", "run", "set")).Succeeded();
        Assert.Single(export.GetFiles("manifest.json", SearchOption.AllDirectories));
    }

    private async Task WriteThroughProxyAsync(int port)
    {
        await using var client = await Project.ConnectAsync("cache", port);
        await client.WriteAsync("key", count: 1, Poll.Healing);
    }

    /// <summary>The Sentinel set keeps its PVCs, so it needs no backup. The single server can't get one.</summary>
    private async Task DestroyTakesBackupsFirstAsync()
    {
        await WriteThroughProxyAsync(port: 22122);
        await Project.KubectlAsync("delete", "cronjob", "server-backup");
        var skip = $"{Project.Namespace}/server";

        var refused = await Project.RunAsync("destroy", "--yes");
        refused.Failed("a backup of cache/beta is taken before", "RI7083", $"REDISINFRA_SKIP_BACKUP={skip}");
        Assert.Equal("1", await Project.RedisAsync("server-0", "GET a"));

        Project.Environment["REDISINFRA_SKIP_BACKUP"] = skip;
        var finished = await Project.RunAsync("destroy", "--yes", "--skip-preview");
        finished.Succeeded().Says("no backup of server is taken");
        // Pulumi may reach the pool in either run.
        Assert.Matches("cache/beta was backed up to .* has 1 key in", refused.Output + finished.Output);
    }

    private async Task EachPoolHasItsOwnBackupsAsync()
    {
        (await Project.RunAsync("backup", "run")).Refused("RI6031", "cache-alpha", "cache-beta");
        (await Project.RunAsync("backup", "run", "cache-beta")).Succeeded();

        // The update took this backup before the ring changed.
        Assert.Equal(2, (int)Assert.Single(await ListAsync("cache-alpha"))!["shards"]!);
        Assert.Equal(1, (int)Assert.Single(await ListAsync("cache-beta"))!["shards"]!);
    }

    private async Task ServerIsBackedUpOnItsScheduleAsync()
    {
        await Poll.UntilAsync(
            async () =>
            {
                var cronJob = await Project.GetAsync("CronJob", "server-backup", "batch/v1");
                return cronJob!["status"]?["lastSuccessfulTime"] is not null;
            },
            TimeSpan.FromMinutes(3), () => "a backup on the schedule");
        (await Project.RunAsync("backup", "verify", "server")).Succeeded().Says("restores 1 key in");
        (await Project.RunAsync("backup", "list", "server")).Succeeded().Says("passed");
    }
}
