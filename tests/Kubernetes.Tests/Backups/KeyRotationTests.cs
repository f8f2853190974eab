using RedisInfra.Contract.Backups.Format;

namespace Kubernetes.Tests.Backups;

/// <summary>Changes from outside to the backups of one server, and the rotation in docs/how-to/backups.md.</summary>
[Trait("Category", "Soak")]
public sealed class KeyRotationTests : BackupLab
{
    private static readonly string s_old = new BackupSigner("the-key").Fingerprint;
    private static readonly string s_new = new BackupSigner("new-key").Fingerprint;

    [LabFact]
    public async Task Standalone_SuspendedCronJobsAndAChangedKey_AreReported_AndTheKeyIsRotated()
    {
        await Project.CreateClaimAsync("backups");
        await CreateSecretsAsync();
        Write();
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("orders-0", "SET a 1");
        (await Project.RunAsync("backup", "run")).Succeeded();
        var first = Assert.Single(await ListAsync())!;
        var identity = await Project.KubectlAsync(
            "get", "serviceaccount", "default", "-o", "jsonpath={.metadata.uid}");
        Assert.Equal((s_old, identity.Trim()), ((string?)first["keyFingerprint"], (string?)first["clusterIdentity"]));

        await ChangedKeyFailsEverywhereAsync();
        await SuspendAsync();

        // This update also resumes the CronJobs.
        Write($", keyFingerprint: {s_new}");
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("because the key changes");
        (await Project.RunAsync("backup", "verify")).Succeeded().Says("restores 1 key in");
        (await Project.RunAsync("status")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        (await Project.RunAsync("backup", "list")).Succeeded().Says(s_old, s_new);

        (await Project.RunAsync("backup", "delete", "--fingerprint", s_old, "--yes")).Succeeded();
        Assert.Equal(s_new, (string?)Assert.Single(await ListAsync())!["keyFingerprint"]);
    }

    private void Write(string more = "") => Project.WriteDeployments($$"""
        orders:
          topology: standalone
          storage: { claims: { size: 100Mi } }
          {{Small}}
          {{ToClaim}}, encryptionSecret: backup-key, {{Never}}{{more}} }
        """);

    private async Task ChangedKeyFailsEverywhereAsync()
    {
        await Project.KubectlAsync("patch", "secret", "backup-key", "-p", """{"stringData":{"key":"new-key"}}""");

        (await Project.RunAsync("status")).ExitedWith(3, "RI7050", s_old, s_new);
        (await Project.RunAsync("preview")).Failed("RI7050");
        (await Project.RunAsync("backup", "run")).Failed("RI7050");
    }

    private async Task SuspendAsync()
    {
        foreach (var name in new[] { "orders-backup", "orders-backup-test" })
            await Project.KubectlAsync("patch", "cronjob", name, "-p", """{"spec":{"suspend":true}}""");

        (await Project.RunAsync("status")).ExitedWith(3, "RI4905", "CronJob orders-backup-test");
    }
}
