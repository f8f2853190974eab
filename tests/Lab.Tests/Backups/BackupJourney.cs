using System.Text.Json.Nodes;
using Lab.Tests.Placement;
using Lab.Tests.Storage;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Backups;

/// <summary>
/// docs/how-to/backups.md and restore.md, under restricted Pod Security. A Redis Cluster has encrypted backups in a
/// bucket. Between the steps, its servers and its newest backup have all "early" keys.
/// </summary>
public sealed class BackupJourney(Journey.State state) : Journey(state)
{
    private const string Page = "docs/how-to/restore.md";
    private const string Encrypted = "encryptionSecretName: backup-key";
    private const string DeletedClaims = "storage: { claims: { size: 100Mi, retentionPolicy: Delete } }";
    private const int AlphaPort = 22121;
    private const int BetaPort = 22122;

    private static readonly string s_never =
        $"schedule: {BackupLab.InTwelveHours}, testSchedule: {BackupLab.InTwelveHours}";

    private static readonly string[] s_early = [.. Enumerable.Range(0, 60).Select(number => $"{number}:early")];
    private static readonly string[] s_late = [.. Enumerable.Range(0, 60).Select(number => $"{number}:late")];

    private LabBucket Bucket => Owned<LabBucket>();

    [Step]
    public async Task Restore_ShardHasLostItsVolume_FillsOnlyThatShard()
    {
        var id = Bucket.Ids[^1];
        await Project.LoseDiskAsync("orders-1-0");
        await Project.WaitUntilReadyAsync("orders-1-0");

        (await Project.RunAsync("restore", "orders", "--before-flush", "--yes")).Refused("RI7060", $"--backup {id}");
        (await Project.RunAsync("restore", "orders")).Refused("1 backup", $"from backup {id}", "--yes");
        await using (var killed = Project.Start("restore", "orders", "--shards", "1", "--yes"))
            await UntilRestoreJobAsync(Project, killed);

        (await Project.RunAsync("status")).ExitedWith(1, "RI7033 orders-restore");
        (await Project.RunAsync("backup run")).Failed("RI7033");
        (await Project.RunAsync("backup delete", "--backup", id, "--yes")).Failed("RI7044", "restore");
        Project.Set("orders.shards", "5");
        (await Project.RunAsync("preview")).Failed("RI7033", "would move keys");
        Project.Set("orders.shards", "4");

        (await Project.RunAsync("restore", "orders", "--yes")).Succeeded().Says("continues");
        await AssertKeysAsync(s_early, "saved");
        (await Project.RunAsync("status")).Succeeded();
    }

    [Step]
    public async Task Runbook_SomebodyRanFlushAll_GetsAllKeysBackAndReleasesTheHold()
    {
        const string Pod = "orders-2-0";
        var id = Bucket.Ids[^1];
        await WriteKeysAsync(s_late, "in no backup");
        await Project.RedisAsync(Pod, "FLUSHALL");
        await Project.RedisAsync(Pod, "BGREWRITEAOF");
        await WriteKeysAsync(s_late[..20], "newer");
        (await Project.RunAsync("backup run")).Succeeded().Says("RI7040", id);
        await Project.KubectlAsync("delete", "pod", Pod);
        await Project.WaitUntilReadyAsync(Pod);
        var page = new Runbook(Project, Page, "Somebody ran FLUSHALL");

        (await page.RunAsync("redisinfra status")).Says($"RI7060 {Pod}", "redisinfra restore orders --before-flush");
        (await Project.RunAsync("events")).Says("was flushed");
        // The backup is newer than the flush, so the user must choose.
        var flush = (await page.RunAsync("redisinfra restore")).Refused("database 0 of shard 2").Flushes.Single();
        (await Project.RunAsync("restore", "orders", "--before-flush", flush, "--yes")).Succeeded();

        page.AssertAllCommandsRan();
        await AssertKeysAsync(s_early, "saved");
        await AssertKeysAsync(s_late[..20], "newer");
        await AssertKeysAsync(s_late[20..], "in no backup");
        var status = (await Project.RunAsync("status")).ExitedWith(3, "RI7040 orders-backup", id);
        Assert.DoesNotContain("RI7060", status.Output);

        // Without the pods and their reports, the failed Job of the check still tells.
        await Project.KubectlAsync("delete", "pods", "--field-selector=status.phase!=Running");
        (await Project.RunAsync("status")).ExitedWith(3, "RI7041");

        // New CronJobs have no Jobs that could tell, so up runs the check.
        await Project.KubectlAsync("delete", "cronjob", "--all", "--cascade=foreground");
        (await Project.RunAsync("up", "--yes", "--refresh")).Succeeded().Says("RI7040", id);
        (await Project.RunAsync("backup run")).Succeeded().Says("has 120 keys in");
        (await Project.RunAsync("backup release", "--backup", id, "--yes")).Succeeded().Says($"released {id}");
        (await Project.RunAsync("status")).Succeeded().Says("s3://backups/orders", " ago");
        Assert.DoesNotContain((await Project.ObjectsAsync()).Keys, name => name.Contains("orders-restore"));
    }

    [Step]
    public async Task Up_NewKeyAndFewerShards_TakesABackupFirstWhoseTestFindsAFlippedByte()
    {
        var oldKey = new BackupSigner("the-key").Fingerprint;
        var newKey = new BackupSigner("new-key").Fingerprint;
        await PatchAsync("secret/backup-key", """{ "stringData": { "key": "new-key" } }""");
        await PatchAsync("cronjob/orders-backup-test", """{ "spec": { "suspend": true } }""");
        (await Project.RunAsync("status"))
            .ExitedWith(3, "RI7050", oldKey, newKey, "RI4905", "CronJob orders-backup-test");

        // This update also resumes the CronJob.
        Project.Set("orders.backups.keyFingerprint", newKey);
        Project.Set("orders.shards", "3");
        (await Project.UpAsync()).Succeeded();
        await AssertKeysAsync(s_early, "saved");

        var snapshot = $"{Bucket.Folder}/{Bucket.Ids[^1]}/shard-0.rdb.bin";
        FlipLastByte(snapshot);
        (await Project.RunAsync("backup verify")).Failed("RI7005", "has changed since it was encrypted");
        (await Project.RunAsync("status")).ExitedWith(3, "RI7010 orders-backup-test", "is damaged");
        FlipLastByte(snapshot);
        (await Project.RunAsync("backup verify")).Succeeded().Says(" restores ");
        (await Project.RunAsync("status")).Succeeded();

        (await Project.RunAsync("backup delete", "--fingerprint", oldKey, "--yes")).Succeeded();
        var list = (await Project.RunAsync("backup list", "--json")).Succeeded().Output;
        var backup = Assert.Single(JsonNode.Parse(list[list.IndexOf('{')..])!["backups"]!.AsArray())!;
        Assert.Equal(4, (int)backup["shards"]!);
        Assert.Equal(newKey, (string?)backup["keyFingerprint"]);
        var account = await Project.GetAsync("ServiceAccount", "default");
        Assert.Equal((string?)account!["metadata"]!["uid"], (string?)backup["clusterIdentity"]);
    }

    [Step]
    public async Task Up_PoolsAndServersWithBackupsOnVolumes_EachChangeGetsItsBackup()
    {
        await DeployWithBackupsOnNfsAsync();
        await using var alpha = await Project.ConnectAsync("cache", AlphaPort);
        await using var beta = await Project.ConnectAsync("cache", BetaPort);
        await beta.WriteAsync("key", count: 1, Poll.Healing);
        await Project.RedisAsync("running-0", "MSET a 1 b 2");
        var uid = await Project.UidAsync("running-0");
        (await Project.RunAsync("backup run")).Refused("RI6031", "cache-alpha", "cache-beta");
        await Project.RedisAsync("running-0", "FLUSHDB");
        await Poll.UntilAsync(HasNotedFlushAsync, Poll.Healing, () => "a note of the flush");
        (await Project.RunAsync("restore", "running", "--before-flush", "--yes")).Succeeded().Says("restored 2 keys");
        // The pod of this Job holds on to the PVC of the first export.
        (await Project.RunAsync("backup run", "moving")).Succeeded();

        await Project.CreateClaimAsync("backups");
        Project.Set("running.backups", "{ to: { claim: { name: backups } }, scratchSize: 100Mi }");
        Project.Set("running.backups.schedule", "'* * * * *'");
        Project.Set("moving.backups.to", CreateExport("second"));
        Project.Set("cache.pools.alpha.shards", "1");
        Project.Set("cache.pools.beta", null);
        var up = (await Project.UpAsync()).Succeeded();

        await AssertKeysAsync(alpha, s_early, "saved");
        Assert.Equal(2, OnlyBackupIn("first/cache/alpha").Files.Count);
        up.Says("cache/beta was backed up to");
        Assert.Equal(1, OnlyBackupIn("first/cache/beta").Files.Single().Keys);
        (await Project.RunAsync("backup run", "moving")).Succeeded();
        Assert.True(OnlyBackupIn("second/moving").Time > OnlyBackupIn("first/moving").Time);
        up.Says("has 2 keys in");
        Assert.Equal(uid, await Project.UidAsync("running-0"));
        var schedule = await Project.GetAsync("CronJob", "running-backup", "batch/v1");
        Assert.NotEqual("", (string?)schedule!["metadata"]!["annotations"]![BackupLayout.FirstBackup]);
        await Poll.UntilAsync(HasScheduledBackupAsync, Poll.Healing, () => "a backup on the schedule");

        async Task<bool> HasNotedFlushAsync() => (await Project.RunAsync("status")).Output.Contains("RI7060");

        async Task<bool> HasScheduledBackupAsync()
        {
            var cronJob = await Project.GetAsync("CronJob", "running-backup", "batch/v1");
            return cronJob!["status"]?["lastSuccessfulTime"] is not null;
        }
    }

    /// <summary>The new deployment has another topology and TLS, and its first update is killed.</summary>
    [Step]
    public async Task Runbook_KubernetesClusterIsGone_TheBucketAndTheKeyAreEnough()
    {
        // Only the final backup has this key.
        await Project.RedisAsync("orders-0-0", "-c SET last 1 EX 9000");
        var onNfs = Directory.CreateDirectory(Project.NfsFolder).GetFiles("*.rdb", SearchOption.AllDirectories);
        (await Project.RunAsync("destroy", "--yes"))
            .Succeeded().Says("a backup of orders is taken before", "orders was backed up to");
        Assert.All(onNfs, snapshot => Assert.True(File.Exists(snapshot.FullName)));

        await using var other = await CliProject.CreateAsync();
        var page = await PrepareNamespaceAsync(other, await Project.SecretAsync("backup-key", "key"));
        other.WriteDeployment("orders", $$"""
            {{LinesOf("sentinel")}}
            replicas: 1
            proxy: none
            tls: {}
            restore: { from: {{Bucket.Target}}, {{Encrypted}}, backup: latest }
            backups: { to: {{Bucket.Target}}, {{Encrypted}}, {{s_never}} }
            """);
        await using (var killed = other.Start("up", "--yes", "--skip-preview"))
            await UntilRestoreJobAsync(other, killed);

        Assert.Null(await other.GetAsync("Service", "orders-sentinel"));
        (await page.RunAsync("redisinfra up")).Succeeded().Says("continues");

        var values = await other.RedisAsync("orders-1", $"MGET {string.Join(' ', s_early)}");
        Assert.Equal(s_early.Select(_ => "saved"), values.Split('\n'));
        Assert.InRange(int.Parse(await other.RedisAsync("orders-1", "TTL last")), 7000, 9000);
        Assert.False(await HasRestoreJobAsync(other));
        (await page.RunAsync("redisinfra status")).Succeeded();
        page.AssertAllCommandsRan();
    }

    protected override async Task DeployAsync()
    {
        await Project.Own(new LabBucket()).StartAsync();
        await PrepareNamespaceAsync(Project, "the-key");
        Project.WriteDeployment("orders", $$"""
            topology: cluster
            shards: 4
            replicasPerShard: 0
            {{Small}}
            {{DeletedClaims}}
            backups: { to: {{Bucket.Target}}, {{Encrypted}}, {{s_never}} }
            """);
        (await Project.UpAsync()).Succeeded();
        await WriteKeysAsync(s_early, "saved");
        (await Project.RunAsync("backup run")).Succeeded().Says("has 60 keys in");
    }

    /// <summary>Creates the Secrets with the first commands of the runbook for a new Kubernetes cluster.</summary>
    /// <returns>The rest of that runbook.</returns>
    private async Task<Runbook> PrepareNamespaceAsync(CliProject project, string key)
    {
        await project.EnforceRestrictedPodSecurityAsync();
        await Bucket.CreateCaSecretAsync(project);
        var page = new Runbook(project, Page, "The Kubernetes cluster is gone");
        page.Variables["AWS_ACCESS_KEY_ID"] = LabBucket.Login;
        page.Variables["AWS_SECRET_ACCESS_KEY"] = LabBucket.Login;
        page.Variables["BACKUP_KEY"] = key;
        (await page.RunAsync("kubectl create secret generic s3-login")).Succeeded();
        (await page.RunAsync("kubectl create secret generic backup-key")).Succeeded();
        return page;
    }

    private static async Task<bool> HasRestoreJobAsync(CliProject project) =>
        await project.GetAsync("Job", "orders-restore", "batch/v1") is not null;

    private static async Task UntilRestoreJobAsync(CliProject project, CliRun run)
    {
        await Poll.UntilAsync(
            async () => run.HasExited || await HasRestoreJobAsync(project), Poll.Healing, () => run.Text);
        Assert.False(run.HasExited, run.Text);
    }

    /// <summary>The pool alpha restores a downloaded backup of the cluster from the export of its backups.</summary>
    private async Task DeployWithBackupsOnNfsAsync()
    {
        var export = CreateExport("first");
        var copies = $"{Project.NfsFolder}/first/copies";
        (await Project.RunAsync("backup download", "--to", copies)).Succeeded();
        var copy = new DirectoryInfo($"{copies}/{Bucket.Ids[^1]}");
        copy.UnixFileMode |= UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

        Project.Set("running", LinesOf("standalone"));
        Project.Set("moving", LinesOf("standalone"));
        Project.Set("moving.backups", $"{{ to: {export}, {s_never} }}");
        Project.Set("cache", $$"""
            topology: twemproxy
            placement: { faultTolerance: none }
            clients: [ { cidr: 10.250.0.0/24 } ]
            proxy: { replicas: 1, {{Small}} }
            backups: { to: {{export}}, {{s_never}} }
            pools:
              alpha: { port: {{AlphaPort}}, shards: 2, {{DeletedClaims}}, {{Small}} }
              beta: { port: {{BetaPort}}, shards: 1, replicasPerShard: 1, {{DeletedClaims}}, {{Small}} }
            """);
        Project.Set("cache.pools.alpha.restore", $"{{ from: {export}, backup: {copy.Name} }}");
        Project.Set("cache.pools.alpha.restore.from.nfs.folder", "copies");
        (await Project.UpAsync()).Succeeded();
    }

    /// <returns>The export in a stack file.</returns>
    private string CreateExport(string name)
    {
        Directory.CreateDirectory($"{Project.NfsFolder}/{name}").UnixFileMode |= UnixFileMode.OtherWrite;
        return $"{{ nfs: {{ server: 10.250.0.2, path: /export/{Project.Namespace}/{name} }} }}";
    }

    private BackupManifest OnlyBackupIn(string folder)
    {
        var manifests =
            Directory.GetFiles($"{Project.NfsFolder}/{folder}", BackupManifest.FileName, SearchOption.AllDirectories);
        return Document.Read<BackupManifest>(File.ReadAllText(Assert.Single(manifests))).Value!;
    }

    private static void FlipLastByte(string file)
    {
        var bytes = File.ReadAllBytes(file);
        bytes[^1] ^= 1;
        File.WriteAllBytes(file, bytes);
    }

    private Task<string> PatchAsync(string target, string patch) => Project.KubectlAsync("patch", target, "-p", patch);

    private async Task WriteKeysAsync(string[] keys, string value)
    {
        await using var client = (await WriteTarget.ServiceAsync(Project, "orders")).CreateClient(null);
        foreach (var key in keys)
            await Poll.UntilAsync(() => client.TrySetAsync(key, value), Poll.Healing, () => $"a write of {key}");
    }

    private async Task AssertKeysAsync(string[] keys, string value)
    {
        await using var client = (await WriteTarget.ServiceAsync(Project, "orders")).CreateClient(null);
        await AssertKeysAsync(client, keys, value);
    }

    private static async Task AssertKeysAsync(IWorkloadClient client, string[] keys, string value)
    {
        foreach (var key in keys)
        {
            // Null means that there was no answer. A missing key is "".
            string? found = null;
            await Poll.UntilAsync(
                async () => (found = await client.TryGetAsync(key)) is not null, Poll.Healing,
                () => $"a read of {key}");
            Assert.Equal((key, value), (key, found));
        }
    }
}
