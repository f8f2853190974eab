using Lab.Tests.Monitoring;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Storage;

/// <summary>
/// What keeps the PVCs of all five topologies, mostly with plain pulumi. The set and the pool run an image that has
/// only the tools of BusyBox.
/// </summary>
public sealed class KeptDataJourney(Journey.State state) : Journey(state)
{
    private const int Keys = 100;
    private const string BusyBox = "image: 'docker.io/lab/servers:busybox'";
    private const string Servers = $"{Small}, {Claims}";
    private const string Retain = """{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}""";
    private const string Reserve = """[{"op":"remove","path":"/spec/claimRef/uid"}]""";

    private static readonly string[] s_names = ["alone", "pool", "set", "shards", "zk"];

    /// <summary>The deployments whose image has no redis-cli.</summary>
    private static readonly (string Name, int Port)[] s_proxied = [("set", 6379), ("pool", 22121)];

    protected override async Task DeployAsync()
    {
        Project.WriteDeployments($$"""
            alone: { topology: standalone, {{Servers}}, tls: {}, users: [ { name: app, rules: "~app:* +@read" } ] }
            shards: { topology: cluster, shards: 4, replicasPerShard: 0, tls: {}, {{Servers}} }
            pool: { topology: twemproxy, {{BusyBox}}, networkPolicy: false, proxy: { {{BusyBox}}, {{Small}} },
              pools: { main: { shards: 2, {{Servers}} } } }
            set:
              topology: sentinel
              {{BusyBox}}
              proxy: { {{BusyBox}}, {{Small}} }
              replicas: 1
              sentinelResources: { cpu: 10m, memory: 48Mi }
              {{Small}}
              {{Claims}}
            zk:
              topology: zookeeper
              servers: 1
              tls: { plainText: true }
              resources: { cpu: 10m, memory: 256Mi }
              {{Claims}}
            """);
        SetAll("protect", "true");
        await Project.UsePlainPulumiAsync();
        (await Project.UpAsync()).Succeeded();

        await Project.RedisAsync("alone-0", "SET key kept");
        await Project.RedisAsync("shards-0-0", "-c SET key kept");
        await using var ensemble = new ZookeeperClient(await Project.AddressAsync("zk"));
        await ensemble.CreateAsync("/key", "kept");
        foreach (var (name, port) in s_proxied)
        {
            await using var client = await Project.ConnectAsync(name, port);
            await client.WriteAsync("key", Keys, Poll.Healing);
        }
    }

    [Step]
    public async Task Protect_StackIsDestroyedOrEmptied_DeletesNothing()
    {
        var objects = await UidsAsync();
        var stackFile = await File.ReadAllTextAsync(Project.StackFile);

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Failed("-last-check", "protect");
        foreach (var name in s_names)
            Project.Set(name, null);
        (await Project.UpAsync()).Failed("-last-check", "protect");

        Assert.Equal(objects, await UidsAsync());
        await File.WriteAllTextAsync(Project.StackFile, stackFile);
    }

    [Step]
    public async Task Up_LargerPvcsAndNewPasswords_RestartsNoPod()
    {
        var starts = await Project.PodStartsAsync();
        foreach (var servers in new[] { "alone", "pool.pools.main", "set", "shards", "zk" })
            Project.Set($"{servers}.storage.claims.size", "200Mi");
        foreach (var name in s_names.Except(["zk"]))
        {
            Project.Set($"{name}.password", "a-password-of-some-length");
            Project.Set($"{name}.systemUsersRevision", "second");
        }

        // A run that is killed between two steps leaves the pods without their StatefulSet.
        await Project.KubectlAsync("delete", "statefulset", "shards-1", "--cascade=orphan");
        (await UpWithOurCliAsync()).Succeeded().Says("grew data-set-0, data-set-1");

        await HaveKeysAsync();
        var pvcs = await Project.ListAsync("PersistentVolumeClaim");
        Assert.All(pvcs, pvc => Assert.Equal("200Mi", (string?)pvc["status"]!["capacity"]!["storage"]));
        Assert.Equal(starts, await Project.PodStartsAsync());
        Assert.All(await Project.ListAsync("Pod"), pod => Assert.NotNull(pod["metadata"]!["ownerReferences"]));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    /// <summary>The agent of a proxy has its metrics at the port of the probes.</summary>
    [Step]
    public async Task Proxies_MetricsPortsAreFlooded_ClientsSeeNoError()
    {
        var proxies = await Project.PodsAsync("app.kubernetes.io/name=twemproxy");
        await Project.MetricsAsync("pool", proxies[0].Name);
        var ports = proxies.SelectMany(proxy => new[] { (proxy.Address, 22222), (proxy.Address, 6378) });
        var flood = new Flood(ports.SelectMany(port => Enumerable.Repeat(port, 8)), request: "");

        // Long enough for two probes to time out, which would take a proxy out of its Service.
        await flood.FailsNoWriteAsync(Project, "pool", 22121, until: Task.Delay(TimeSpan.FromSeconds(15)));
    }

    /// <summary>Follows docs/runbooks/volumes.md#a-deleted-pvc.</summary>
    [Step]
    public async Task Runbook_PvcsWereDeleted_SavesTheKeys()
    {
        string[] pvcs = ["pvc/alone-data", "pvc/data-set-0", "pvc/data-set-1"];
        var volumes = await Project.KubectlAsync(["get", .. pvcs, "-o", "jsonpath={..volumeName}"]);
        await Project.KubectlAsync(["delete", .. pvcs, "--wait=false"]);

        await PatchVolumesAsync("merge", Retain);
        await Project.KubectlAsync("scale", "statefulset", "alone", "set", "--replicas=0");
        await Project.KubectlAsync(["wait", .. pvcs, "--for=delete", "--timeout=5m"]);
        await PatchVolumesAsync("json", Reserve);
        await Project.KubectlAsync("scale", "statefulset", "alone", "--replicas=1");
        await Project.KubectlAsync("scale", "statefulset", "set", "--replicas=2");
        (await UpWithOurCliAsync("--refresh")).Succeeded();

        await Project.WaitUntilReadyAsync("alone-0", "set-0", "set-1");
        await HaveKeysAsync();
        await PatchVolumesAsync("merge", Retain.Replace("Retain", "Delete"));

        Task PatchVolumesAsync(string type, string patch) =>
            Project.KubectlAsync(["patch", "pv", .. volumes.Split(' '), "--type", type, "-p", patch]);
    }

    [Step]
    public async Task Up_AfterDestroy_RefusesFewerShards_AndThenFindsAllKeys()
    {
        SetAll("protect", null);
        (await Project.UpAsync()).Succeeded();
        var oldPassword = await Project.SecretAsync("alone-auth", "password");
        var objects = await Project.ObjectsAsync();
        var pvcs = objects.Keys.Where(name => name.StartsWith("PersistentVolumeClaim/", StringComparison.Ordinal));
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        await Project.WaitUntilOnlyAsync([.. pvcs]);

        // The first failure ends an update, so the cluster only returns in the second one.
        SetAll("password", null);
        var stackFile = await File.ReadAllTextAsync(Project.StackFile);
        Project.Set("shards", null);
        Project.Set("pool.pools.main.shards", "1");
        (await Project.UpAsync()).Failed("RI3466 ", "without pool-main-1");
        await File.WriteAllTextAsync(Project.StackFile, stackFile);
        Project.Set("shards.shards", "3");
        (await Project.UpAsync()).Failed("RI3011 ", "Declare 4 shards");
        Project.Set("shards.shards", "4");
        (await Project.UpAsync()).Succeeded();

        await HaveKeysAsync();
        Assert.NotEqual(oldPassword, await Project.SecretAsync("alone-auth", "password"));
    }

    private void SetAll(string setting, string? value)
    {
        foreach (var name in s_names)
            Project.Set($"{name}.{setting}", value);
    }

    private async Task<IEnumerable<string>> UidsAsync() =>
        (await Project.ObjectsAsync()).Select(found => $"{found.Key} {found.Value.Uid}");

    private async Task HaveKeysAsync()
    {
        Assert.Equal("kept", await Project.RedisAsync("alone-0", "GET key"));
        Assert.Equal("kept", await Project.RedisAsync("shards-0-0", "-c GET key"));
        await using var ensemble = new ZookeeperClient(await Project.AddressAsync("zk"));
        Assert.Equal("kept", await ensemble.ReadAsync("/key"));
        foreach (var (name, port) in s_proxied)
        {
            await using var client = await Project.ConnectAsync(name, port);
            await client.HasAllAsync("key", Keys);
        }
    }

    private async Task<CliResult> UpWithOurCliAsync(params string[] options)
    {
        Project.IsPlain = false;
        var result = await Project.RunAsync("up", ["--yes", "--skip-preview", .. options]);
        Project.IsPlain = true;
        return result;
    }
}
