namespace Kubernetes.Tests.Backups;

/// <summary>
/// One update changes three deployments: a server that already runs gets backups, a Sentinel set gets another NFS
/// export for its backups, and a pool loses a shard.
/// </summary>
public sealed class BackupChangeTests : BackupLab
{
    private const string Storage = "storage: { claims: { size: 100Mi } }";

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
        Write($"{ToClaim}, schedule: '* * * * *', scratchSize: 100Mi }}", secondExport, poolShards: 1);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("the servers already run", "has 1 key in");

        await SetIsBackedUpToAsync(secondExport);
        await EachPoolHasItsOwnBackupsAsync();
        await ServerIsBackedUpOnItsScheduleAsync();
        Assert.Equal(serverUid, await Project.UidAsync("server-0"));

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.NotNull(await Project.GetAsync("PersistentVolumeClaim", "backups"));
    }

    private void Write(string serverBackups, DirectoryInfo setExport, int poolShards) => Project.WriteDeployments($$"""
        server:
          topology: standalone
          {{Storage}}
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
            alpha: { port: 22121, shards: {{poolShards}}, {{Storage}}, {{Small}} }
            beta: { port: 22122, shards: 1, replicasPerShard: 1, {{Storage}}, {{Small}} }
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

    private async Task EachPoolHasItsOwnBackupsAsync()
    {
        (await Project.RunAsync("backup", "run")).Refused("RI7013", "cache-alpha", "cache-beta");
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
