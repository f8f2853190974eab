namespace Kubernetes.Tests.Backups;

/// <summary>The steps of docs/how-to/restore.md after the loss of the Kubernetes cluster.</summary>
public sealed class RestoreTests : BackupLab
{
    private const string Sized = $"storage: {{ claims: {{ size: 100Mi }} }}, {Small}";

    [LabFact]
    public async Task KubernetesClusterIsGone_TheBucketAndTheKeyAreEnough()
    {
        await using var s3 = await ServeBucketAsync();
        var bucket = $$"""{ s3: { bucket: backups, endpoint: "{{Endpoint}}", secret: s3-login } }""";
        await CreateSecretsAsync();
        Project.Write($"backups: {{ to: {bucket}, encryptionSecret: backup-key, {Never} }}", replicas: 0);
        (await Project.UpAsync()).Succeeded();
        foreach (var key in "abc")
            await Project.RedisAsync("orders-0-0", $"-c SET {key} {key} EX 9000");
        (await Project.RunAsync("backup", "run")).Succeeded();
        await LoseEverythingAsync();

        const string Set = $"topology: sentinel, replicasPerShard: 1, proxy: none, {Sized}";
        void Write(string backup, string more = "") => Project.WriteDeployments($$"""
            orders: { {{Set}},
              restore: { from: {{bucket}}, encryptionSecret: backup-key, backup: {{backup}}{{more}} } }
            """);
        Write("20200101T000000Z-abcdef");
        (await Project.RunAsync("preview")).Succeeded().Says("RI4690 ", "check the restore", "backup-key");
        await CreateSecretsAsync();
        (await Project.RunAsync("up", "--yes")).Failed("RI7004");
        Write("latest");
        await using (var run = Project.Start("up", "--yes"))
        {
            await Poll.UntilAsync(
                async () => run.HasExited || await HasJobAsync(), CliProject.Limit, () => $"the Job:\n{run.Text}");
            await run.KillAsync();
            Assert.Matches(@"data: orders: restores backup \S+ of .*3 keys in .*, in about", run.Text);
        }

        Assert.DoesNotContain("service/orders-sentinel\n", await Project.KubectlAsync("get", "svc", "-o", "name"));
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("continues");
        Assert.Equal("3", await Project.RedisAsync("orders-1", "DBSIZE"));
        Assert.InRange(int.Parse(await Project.RedisAsync("orders-1", "TTL a")), 8000, 9000);

        await Project.RedisAsync("orders-0", "FLUSHALL");
        Directory.Delete(Path.Combine(Export, "backups", "orders"), recursive: true);
        Write("latest", ", timeout: 1h");
        (await Project.RunAsync("up", "--yes")).Succeeded();
        Assert.Equal("0", await Project.RedisAsync("orders-0", "DBSIZE"));
        Assert.False(await HasJobAsync());
    }

    private async Task<bool> HasJobAsync() => await Project.GetAsync("Job", "orders-restore", "batch/v1") is not null;
}
