namespace Kubernetes.Tests.Backups;

/// <summary>Backups of each topology and in each kind of target, under restricted Pod Security.</summary>
public sealed class BackupTests : BackupLab
{
    /// <summary>The commands of docs/how-to/backups.md.</summary>
    [LabFact]
    public async Task Cluster_InABucket_IsBackedUpBeforeItShrinks_AndAFlippedByteIsFound()
    {
        var bucket = Path.Combine(Export, "backups");
        await using var s3 = await ServeBucketAsync();
        void Write(string name, string shards) => Project.Write(
            $$"""
            tls: {}
                  backups:
                    to: { s3: { bucket: {{name}}, endpoint: "{{Endpoint}}", secret: s3-login } }
                    encryptionSecret: backup-key
                    {{Never}}
            """, shards, replicas: 0);

        Write("misspelled", "4");
        (await Project.RunAsync("preview")).Succeeded().Says("RI7007", "s3-login", "backup-key");
        await CreateSecretsAsync();
        (await Project.UpAsync()).Failed("RI7002 s3://misspelled/orders");
        Assert.Equal("", await Project.KubectlAsync("get", "statefulset,cronjob,job", "-o", "name"));

        Write("backups", "4");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("orders-0-0", "-c SET a 1");
        (await Project.RunAsync("backup", "run")).Succeeded().Says("has 1 key in");
        Write("backups", "3");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("a backup is taken first, because shards are");
        (await Project.RunAsync("backup", "verify")).Succeeded().Says("restores 1 key in");
        var backups = await ListAsync();
        Assert.Equal([4, 4], backups.Select(backup => (int)backup!["shards"]!));
        (await Project.RunAsync("status")).Succeeded().Says("s3://backups/orders", " ago");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        var copies = Path.Combine(Export, "copies");
        (await Project.RunAsync("backup", "download", "--to", copies)).Succeeded().Says("has 1 key in");
        Assert.Equal(4, Directory.GetFiles($"{copies}/{backups[^1]!["id"]}", "*.rdb").Length);

        var file = $"{bucket}/orders/{backups[^1]!["id"]}/shard-0.rdb.bin";
        var bytes = await File.ReadAllBytesAsync(file);
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(file, bytes);
        (await Project.RunAsync("backup", "download", "--to", $"{copies}/damaged")).Failed("RI7002", "shard-0.rdb");
        Assert.Empty(Directory.GetFileSystemEntries($"{copies}/damaged"));
        (await Project.RunAsync("backup", "verify")).Failed("RI7005", "shard-0.rdb can't be read");
        (await Project.RunAsync("status")).Failed("RI7011 orders-backup-test");
        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Equal(2, Directory.GetFiles(bucket, "manifest.json", SearchOption.AllDirectories).Length);
    }

    [LabFact]
    public async Task Server_ThatAlreadyRuns_GetsBackupsOnAScheduleWithoutARestart()
    {
        const string Server = $"topology: standalone\nstorage: {{ claims: {{ size: 100Mi }} }}\n{Small}\n";
        Project.WriteDeployment("cache", Server);
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("cache-0", "SET a 1");
        var uid = await Project.UidAsync("cache-0");
        await CreateClaimAsync();

        Project.WriteDeployment("cache", $"{Server}{ToClaim}, schedule: '* * * * *', scratchSize: 100Mi }}");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("the servers already run", "has 1 key in");

        await Poll.UntilAsync(
            async () => await Project.KubectlAsync(
                "get", "cronjob", "cache-backup", "-o", "jsonpath={.status.lastSuccessfulTime}") != "",
            TimeSpan.FromMinutes(3), () => "a backup on the schedule");
        (await Project.RunAsync("backup", "verify")).Succeeded().Says("restores 1 key in");
        (await Project.RunAsync("backup", "list")).Succeeded().Says("passed");
        Assert.Equal(uid, await Project.UidAsync("cache-0"));
        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.NotEmpty(await Project.KubectlAsync("get", "pvc", "backups", "-o", "name"));
    }

    [LabFact]
    public async Task SentinelSet_OnNfs_GetsAnotherExport()
    {
        foreach (var export in new[] { "first", "second" })
        {
            var folder = Directory.CreateDirectory(Path.Combine(Export, export));
            folder.UnixFileMode |= UnixFileMode.OtherWrite;
            Project.WriteDeployment("cache", $$"""
                topology: sentinel
                replicasPerShard: 1
                proxy: none
                storage: { claims: { size: 100Mi } }
                {{Small}}
                backups:
                  to: { nfs: { server: {{Node}}, path: /export/{{Project.Namespace}}/{{export}} } }
                  {{Never}}
                """);
            (await Project.UpAsync()).Succeeded();

            (await Project.RunAsync("backup", "run")).Succeeded();

            Assert.Single(folder.GetFiles("manifest.json", SearchOption.AllDirectories));
        }

        (await Project.RunAsync("destroy", "--yes")).Succeeded();
    }

    [LabFact]
    public async Task Pools_EachHasItsOwn_AndIsBackedUpBeforeItsRingChanges()
    {
        await CreateClaimAsync();
        foreach (var shards in new[] { 2, 1 })
        {
            Project.WriteDeployment("cache", $$"""
                topology: twemproxy
                pools:
                  alpha: { port: 22121, shards: {{shards}}, storage: { claims: { size: 100Mi } }, {{Small}} }
                  beta: { port: 22122, shards: 1, replicasPerShard: 1, storage: { claims: { size: 100Mi } }, {{Small}} }
                {{ToClaim}}, {{Never}} }
                """);
            (await Project.UpAsync()).Succeeded();
        }

        (await Project.RunAsync("backup", "run")).Refused("RI7013", "cache-alpha", "cache-beta");
        (await Project.RunAsync("backup", "run", "cache-beta")).Succeeded();
        Assert.Equal(2, (int)Assert.Single(await ListAsync("cache-alpha"))!["shards"]!);
        Assert.Equal(1, (int)Assert.Single(await ListAsync("cache-beta"))!["shards"]!);
    }
}
