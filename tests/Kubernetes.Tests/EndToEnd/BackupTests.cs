using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.EndToEnd;

/// <summary>Backups of each topology and in each kind of target, under restricted Pod Security.</summary>
[Collection(LabCollection.Name)]
public sealed class BackupTests(LabCluster lab) : IAsyncLifetime
{
    private const string Node = "10.250.0.2", Small = "resources: { cpu: 20m, memory: 128Mi }";
    private const string ToClaim = "backups: { to: { claim: { name: backups } }";

    private CliProject _project = null!;

    private string Export => Path.Combine(LabScripts.Home, "nfs", "export", _project.Namespace);

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        _project = await CliProject.CreateAsync(lab);
        await lab.KubectlAsync(
            "label", "namespace", _project.Namespace, "pod-security.kubernetes.io/enforce=restricted");
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await _project.DisposeAsync();
        if (Directory.Exists(Export))
            Directory.Delete(Export, recursive: true);
    }

    /// <summary>The commands of docs/backups.md.</summary>
    [LabFact]
    public async Task Cluster_InABucket_IsBackedUpBeforeItShrinks_AndAFlippedByteIsFound()
    {
        var bucket = Directory.CreateDirectory(Path.Combine(Export, "backups")).FullName;
        var address = $"{Node}:{Random.Shared.Next(20000, 29000)}";
        await using var s3 = new CliRun(
            "nsenter",
            [
                "--net=/run/netns/k8s", await Rclone.FindAsync(CancellationToken.None), "serve", "s3", Export,
                "--addr", address, "--auth-key", "test,test", "--dir-cache-time", "0s",
            ],
            _project.Environment);
        await s3.WaitForAsync(address, Poll.Healing);
        void Write(string name, string shards) => _project.Write(
            $$"""
            tls: {}
                  backups:
                    to: { s3: { bucket: {{name}}, endpoint: "http://{{address}}", secret: s3-login } }
                    encryptionSecret: backup-key
                    {{Never}}
            """, shards, replicas: 0);

        Write("misspelled", "4");
        (await _project.RunAsync("preview")).Succeeded().Says("RI7007", "s3-login", "backup-key");
        await _project.KubectlAsync(
            "create", "secret", "generic", "s3-login", "--from-literal=AWS_ACCESS_KEY_ID=test",
            "--from-literal=AWS_SECRET_ACCESS_KEY=test");
        await _project.KubectlAsync("create", "secret", "generic", "backup-key", "--from-literal=key=the-key");
        (await _project.UpAsync()).Failed("RI7002 s3://misspelled/orders");
        Assert.Equal("", await _project.KubectlAsync("get", "statefulset,cronjob,job", "-o", "name"));

        Write("backups", "4");
        (await _project.UpAsync()).Succeeded();
        await _project.RedisAsync("orders-0-0", "-c SET a 1");
        (await _project.RunAsync("backup", "run")).Succeeded().Says("has 1 key in");
        Write("backups", "3");
        (await _project.RunAsync("up", "--yes")).Succeeded().Says("a backup is taken first, because shards are");
        (await _project.RunAsync("backup", "verify")).Succeeded().Says("restores 1 key in");
        var backups = await ListAsync();
        Assert.Equal([4, 4], backups.Select(backup => (int)backup!["shards"]!));
        (await _project.RunAsync("status")).Succeeded().Says("s3://backups/orders", " ago");
        (await _project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        var copies = Path.Combine(Export, "copies");
        (await _project.RunAsync("backup", "download", "--to", copies)).Succeeded().Says("has 1 key in");
        Assert.Equal(4, Directory.GetFiles($"{copies}/{backups[^1]!["id"]}", "*.rdb").Length);

        var file = $"{bucket}/orders/{backups[^1]!["id"]}/shard-0.rdb.bin";
        var bytes = await File.ReadAllBytesAsync(file);
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(file, bytes);
        (await _project.RunAsync("backup", "download", "--to", $"{copies}/damaged")).Failed("RI7002", "shard-0.rdb");
        Assert.Empty(Directory.GetFileSystemEntries($"{copies}/damaged"));
        (await _project.RunAsync("backup", "verify")).Failed("RI7005", "shard-0.rdb can't be read");
        (await _project.RunAsync("status")).Failed("RI7011 orders-backup-test");
        (await _project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Equal(2, Directory.GetFiles(bucket, "manifest.json", SearchOption.AllDirectories).Length);
    }

    [LabFact]
    public async Task Server_ThatAlreadyRuns_GetsBackupsOnAScheduleWithoutARestart()
    {
        const string Server = $"topology: standalone\nstorage: {{ claims: {{ size: 100Mi }} }}\n{Small}\n";
        _project.WriteDeployment("cache", Server);
        (await _project.UpAsync()).Succeeded();
        await _project.RedisAsync("cache-0", "SET a 1");
        var uid = await _project.UidAsync("cache-0");
        await CreateClaimAsync();

        _project.WriteDeployment("cache", $"{Server}{ToClaim}, schedule: '* * * * *', scratchSize: 100Mi }}");
        (await _project.RunAsync("up", "--yes")).Succeeded().Says("the servers already run", "has 1 key in");

        await Poll.UntilAsync(
            async () => await _project.KubectlAsync(
                "get", "cronjob", "cache-backup", "-o", "jsonpath={.status.lastSuccessfulTime}") != "",
            TimeSpan.FromMinutes(3), () => "a backup on the schedule");
        (await _project.RunAsync("backup", "verify")).Succeeded().Says("restores 1 key in");
        (await _project.RunAsync("backup", "list")).Succeeded().Says("passed");
        Assert.Equal(uid, await _project.UidAsync("cache-0"));
        (await _project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.NotEmpty(await _project.KubectlAsync("get", "pvc", "backups", "-o", "name"));
    }

    [LabFact]
    public async Task SentinelSet_OnNfs_GetsAnotherExport()
    {
        foreach (var export in new[] { "first", "second" })
        {
            var folder = Directory.CreateDirectory(Path.Combine(Export, export));
            folder.UnixFileMode |= UnixFileMode.OtherWrite;
            _project.WriteDeployment("cache", $$"""
                topology: sentinel
                members: 2
                proxy: none
                storage: { claims: { size: 100Mi } }
                {{Small}}
                backups:
                  to: { nfs: { server: {{Node}}, path: /export/{{_project.Namespace}}/{{export}} } }
                  {{Never}}
                """);
            (await _project.UpAsync()).Succeeded();

            (await _project.RunAsync("backup", "run")).Succeeded();

            Assert.Single(folder.GetFiles("manifest.json", SearchOption.AllDirectories));
        }

        (await _project.RunAsync("destroy", "--yes")).Succeeded();
    }

    [LabFact]
    public async Task Pools_EachHasItsOwn_AndIsBackedUpBeforeItsRingChanges()
    {
        await CreateClaimAsync();
        foreach (var shards in new[] { 2, 1 })
        {
            _project.WriteDeployment("cache", $$"""
                topology: twemproxy
                pools:
                  alpha: { port: 22121, shards: {{shards}}, storage: { claims: { size: 100Mi } }, {{Small}} }
                  beta: { port: 22122, shards: 1, replicas: 1, storage: { claims: { size: 100Mi } }, {{Small}} }
                {{ToClaim}}, {{Never}} }
                """);
            (await _project.UpAsync()).Succeeded();
        }

        (await _project.RunAsync("backup", "run")).Refused("RI7013", "cache-alpha", "cache-beta");
        (await _project.RunAsync("backup", "run", "cache-beta")).Succeeded();
        Assert.Equal(2, (int)Assert.Single(await ListAsync("cache-alpha"))!["shards"]!);
        Assert.Equal(1, (int)Assert.Single(await ListAsync("cache-beta"))!["shards"]!);
    }

    /// <summary>A schedule that doesn't come while a test runs.</summary>
    private static string Never => $"schedule: '0 {(TimeProvider.System.GetUtcNow().Hour + 12) % 24} * * *'";

    private async Task<JsonArray> ListAsync(params string[] name)
    {
        var output = (await _project.RunAsync("backup", ["list", .. name, "--json"])).Succeeded().Output;
        return JsonNode.Parse(output[output.IndexOf('{')..])!["backups"]!.AsArray();
    }

    private async Task CreateClaimAsync()
    {
        var file = Path.Combine(Path.GetDirectoryName(_project.StackFile)!, "claim.json");
        await File.WriteAllTextAsync(file, """
            { "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": { "name": "backups" },
              "spec": { "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "100Mi" } } } }
            """);
        await _project.KubectlAsync("create", "-f", file);
    }
}
