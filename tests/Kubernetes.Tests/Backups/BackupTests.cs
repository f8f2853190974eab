namespace Kubernetes.Tests.Backups;

/// <summary>The commands of docs/how-to/backups.md, with a Redis Cluster and a bucket.</summary>
public sealed class BackupTests : BackupLab
{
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
        (await Project.RunAsync("preview")).Succeeded().Says("RI4601", "s3-login", "backup-key");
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
        (await Project.RunAsync("backup", "download", "--to", $"{copies}/damaged")).Failed("RI7017", "shard-0.rdb");
        Assert.Empty(Directory.GetFileSystemEntries($"{copies}/damaged"));
        (await Project.RunAsync("backup", "verify")).Failed("RI7005", "has changed since it was encrypted");
        (await Project.RunAsync("status")).ExitedWith(3, "RI7010 orders-backup-test", "is damaged");
        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Equal(2, Directory.GetFiles(bucket, "manifest.json", SearchOption.AllDirectories).Length);
    }
}
