namespace Kubernetes.Tests.Backups;

/// <summary>docs/how-to/backups.md, "When keys disappear" and "Delete a backup".</summary>
[Trait("Category", "Soak")]
public sealed class HoldTests : BackupLab
{
    [LabFact]
    public async Task Cluster_LosesOneShard_IsReportedUntilItsBackupIsReleased()
    {
        await using var s3 = await ServeBucketAsync();
        await CreateSecretsAsync();
        Project.Write(
            $$"""
            backups:
                    to: { s3: { bucket: backups, endpoint: "{{Endpoint}}", secret: s3-login } }
                    encryptionSecret: backup-key
                    keep: { last: 1, daily: 0 }
                    {{Never}}
            """, "3", replicas: 0);
        (await Project.UpAsync()).Succeeded();
        // These keys are in three different shards.
        foreach (var key in new[] { "a", "b", "c" })
            await Project.RedisAsync("orders-0-0", $"-c SET {key} 1");
        (await Project.RunAsync("backup", "run")).Succeeded().Says("has 3 keys in");
        var good = $"{(await ListAsync()).Single()!["id"]}";

        await Project.RedisAsync("orders-0-0", "FLUSHALL");
        (await Project.RunAsync("backup", "run")).Succeeded().Says("RI7040", good);

        (await Project.RunAsync("status")).ExitedWith(3, "RI7040 orders-backup").Says(good);
        Assert.Equal([true, false], (await ListAsync()).Select(backup => backup!["held"] is not null));
        (await Project.RunAsync("backup", "delete", "--backup", good, "--yes")).Failed("RI7044");

        // Without the pods and their reports, the failed Job of the check still tells.
        await Project.KubectlAsync("delete", "pods", "--field-selector=status.phase!=Running");
        (await Project.RunAsync("status")).ExitedWith(3, "RI704");

        // New CronJobs have no Jobs that could tell, so up runs the check.
        await Project.KubectlAsync("delete", "cronjob", "--all", "--cascade=foreground");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("RI7040", good);
        (await Project.RunAsync("status")).ExitedWith(3, "RI7040 orders-backup").Says(good);

        (await Project.RunAsync("backup", "release", "--backup", good)).Succeeded().Says("released");
        (await Project.RunAsync("status")).Succeeded();
        (await Project.RunAsync("backup", "delete", "--backup", good, "--yes")).Succeeded().Says("deleted");
        Assert.Single(await ListAsync());
    }
}
