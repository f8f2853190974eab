using Kubernetes.Tests.Placement;
using Kubernetes.Tests.Storage;

namespace Kubernetes.Tests.Backups;

/// <summary>Runs the commands of both runbooks in docs/how-to/restore.md, and also loses a volume.</summary>
[Trait("Category", "Soak")]
public sealed class RestoreRunbookTests : BackupLab
{
    private const string Page = "docs/how-to/restore.md";
    private const string Sized = $"storage: {{ claims: {{ size: 100Mi }} }}, {Small}";
    private const string Key = "encryptionSecret: backup-key";
    private const string Clients = "clients: [ { cidr: 10.250.0.0/24 } ]";
    private const int Keys = 60;
    private const int PoolPort = 22121;

    /// <summary>What clients expect to read.</summary>
    private readonly Dictionary<string, string> _written = [];

    private string _topology = "";

    private string Bucket => $$"""{ s3: { bucket: backups, endpoint: "{{Endpoint}}", secret: s3-login } }""";

    private bool HasReplicas => _topology == "sentinel";

    [LabFact]
    public Task Cluster_FollowedAsWritten_GetsItsKeysBack() => FollowAsync("cluster", shard: 2);

    [LabFact]
    public Task SentinelSet_FollowedAsWritten_GetsItsKeysBack() => FollowAsync("sentinel", shard: 0);

    [LabFact]
    public Task Pool_FollowedAsWritten_GetsItsKeysBack() => FollowAsync("twemproxy", shard: 1);

    private async Task FollowAsync(string topology, int shard)
    {
        _topology = topology;
        await using var s3 = await ServeBucketAsync();
        await CreateSecretsAsync();
        Declare(restore: null);
        (await Project.UpAsync()).Succeeded();
        await WriteAsync("early", Keys, "old");
        (await Project.RunAsync("backup", "run")).Succeeded();
        var id = (string)(await ListAsync())[0]!["id"]!;
        var pod = topology switch
        {
            "cluster" => $"orders-{shard}-0",
            "twemproxy" => $"orders-main-{shard}",
            _ => await new LiveSet(Project, "orders").MasterAsync(),
        };

        var page = new Runbook(Project, Page, "Somebody ran FLUSHALL") { Variables = { ["POD"] = pod, ["ID"] = id } };
        await RecoverFromAofAsync(page, pod, shard);
        if (!HasReplicas)
            await RecoverFromLostVolumeAsync(pod, shard, id);
        Declare(restore: null);
        foreach (var command in new[] { "up", "backup run", "backup release" })
            (await page.RunAsync($"redisinfra {command}")).Succeeded();
        AssertOk(await page.RunAsync("redisinfra status"));
        page.AssertAllCommandsRan();

        await LoseEverythingAsync();
        await RecoverElsewhereAsync();
    }

    private static void AssertOk(CliResult status) => status.Succeeded();

    private async Task RecoverFromAofAsync(Runbook page, string pod, int shard)
    {
        var uid = await Project.UidAsync(pod);
        await WriteAsync("late", Keys, "in no backup");
        await Project.RedisAsync(pod, "FLUSHALL");
        await WriteAsync("early", Keys / 10, "newer");

        (await page.RunAsync("redisinfra status")).Says(pod);
        (await page.RunAsync("kubectl exec")).Succeeded().Says("OK");
        (await page.RunAsync("kubectl exec")).Succeeded();
        page.Variables["OFFSET"] = (await page.RunAsync("LC_ALL=C grep")).Succeeded().Output.Split(':')[0].Trim();
        foreach (var command in new[] { "kubectl run", "kubectl wait", "head", "kubectl exec aof -- sh" })
            (await page.RunAsync(command)).Succeeded();
        (await page.RepeatAsync("kubectl exec aof -- redis-cli", refused: 1)).Says("OK");
        foreach (var command in new[] { "kubectl exec", "kubectl delete", "redisinfra backup run" })
            (await page.RunAsync(command)).Succeeded();
        (await page.RunAsync("redisinfra backup list")).Succeeded().Says(page.Variables["ID"], "held");
        var folder = Path.Combine(Export, "backups", _topology == "twemproxy" ? "orders/main" : "orders");
        File.Copy(Path.Combine(page.Folder, $"{pod}.rdb"), Path.Combine(folder, $"{pod}.rdb"));

        Declare($"files: [{pod}.rdb], shards: [{shard}]");
        (await page.RunAsync("redisinfra up")).Succeeded().Says($"restores the keys of shard {shard} from 1 RDB file");

        await AssertAllKeysAsync();
        Assert.Equal(uid, await Project.UidAsync(pod));
    }

    private async Task RecoverFromLostVolumeAsync(string pod, int shard, string id)
    {
        await Project.LoseDiskAsync(pod);
        await Project.WaitUntilReadyAsync(pod);

        Declare($"{Key}, backup: {id}");
        (await Project.RunAsync("preview")).Failed("RI7030", $"shards: [{shard}]");
        Declare($"{Key}, backup: {id}, shards: [{shard}]");
        (await Project.UpAsync()).Succeeded();

        // The shard has lost the writes since that backup. Clients repeat them.
        await WriteAsync("late", Keys, "in no backup");
        await WriteAsync("early", Keys / 10, "newer");
        await AssertAllKeysAsync();
    }

    private async Task RecoverElsewhereAsync()
    {
        var page = new Runbook(Project, Page, "The Kubernetes cluster is gone")
        {
            Variables =
            {
                ["AWS_ACCESS_KEY_ID"] = "test",
                ["AWS_SECRET_ACCESS_KEY"] = "test",
                ["BACKUP_KEY"] = "the-key",
            },
        };
        Declare($"{Key}, backup: latest");
        foreach (var command in new[] { "kubectl create", "kubectl create", "redisinfra up" })
            (await page.RunAsync(command)).Succeeded();
        AssertOk(await page.RunAsync("redisinfra status"));
        page.AssertAllCommandsRan();
        await AssertAllKeysAsync();
    }

    /// <param name="restore">The settings of the restore beside its target; null for no restore.</param>
    private void Declare(string? restore)
    {
        var servers = restore is null ? Sized : $"{Sized}, restore: {{ from: {Bucket}, {restore} }}";
        var shape = _topology switch
        {
            "cluster" => $"replicasPerShard: 0, {servers}",
            "twemproxy" => $"pools: {{ main: {{ port: {PoolPort}, shards: 2, {servers} }} }}",
            _ => $"replicasPerShard: 1, proxy: {{ resources: {{ cpu: 20m, memory: 64Mi }} }}, {servers}",
        };
        Project.WriteDeployments(
            $"orders: {{ topology: {_topology}, {shape}, {Clients}, backups: {{ to: {Bucket}, {Key}, {Never} }} }}");
    }

    private async Task WriteAsync(string prefix, int count, string value)
    {
        await using var client = await ConnectAsync();
        foreach (var key in Enumerable.Range(0, count).Select(number => $"{number}:{prefix}"))
        {
            await Poll.UntilAsync(() => client.TrySetAsync(key, value), Poll.Healing, () => $"a write of {key}");
            _written[key] = value;
        }
    }

    private async Task AssertAllKeysAsync()
    {
        await using var client = await ConnectAsync();
        foreach (var (key, value) in _written)
        {
            string? found = null;
            await Poll.UntilAsync(
                async () => (found = await client.TryGetAsync(key)) is not null, Poll.Healing,
                () => $"a read of {key}");
            Assert.Equal((key, value), (key, found));
        }
    }

    private async Task<IWorkloadClient> ConnectAsync()
    {
        var target = _topology == "twemproxy"
            ? await WriteTarget.PoolAsync(Project, "orders")
            : await WriteTarget.ServiceAsync(Project, "orders");
        return target.CreateClient(null);
    }
}
