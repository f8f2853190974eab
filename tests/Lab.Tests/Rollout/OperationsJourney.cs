using Lab.Tests.Health;
using RedisInfra.Components;
using RedisInfra.Model.Health.Declared;

namespace Lab.Tests.Rollout;

/// <summary>
/// The operations that all topologies share, on a Redis Cluster without replicas and on a pool whose shard is a
/// Sentinel set. They start with old versions of Redis, and plain <c>pulumi</c> deploys them.
/// </summary>
public partial class OperationsJourney(Journey.State state) : Journey(state)
{
    private const string InStatefulSet = "statefulset.kubernetes.io/pod-name";
    private const string RedisServers = "app.kubernetes.io/name=redis," + InStatefulSet;
    private const string Mounts = "[ { name: more, mountPath: /mnt } ]";
    private static readonly string[] s_members = ["cluster-0-0", "cluster-1-0", "cluster-2-0"];
    private static readonly string[] s_poolServers = ["twemproxy-main-0-0", "twemproxy-main-0-1"];

    protected virtual string[] Topologies => ["cluster", "twemproxy"];

    private protected SmallStack Stack => new(Project, Topologies);

    private IEnumerable<string> RedisTopologies => Topologies.Except(["zookeeper"]);

    /// <summary>The steps of docs/runbooks/lost-state.md.</summary>
    [Step]
    public async Task Up_StateIsLost_AdoptsTheDeploymentsAndChangesNothing()
    {
        const string Upsert = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS", Adopt = "REDISINFRA_ADOPT";
        var before = await SnapshotAsync();
        await PulumiAsync("stack", "rm", "--force", "--yes", "--preserve-config");
        await PulumiAsync("stack", "init");

        Project.Environment[Adopt] = string.Join(',', Topologies.Select(name => $"{Project.Namespace}/{name}"));
        Project.Environment[Upsert] = "true";
        await PulumiAsync("up", "--yes");
        Project.Environment[Upsert] = null;
        Project.Environment[Adopt] = null;

        await Stack.HasKeysAsync();
        Assert.Equal(before, await SnapshotAsync());
        await PulumiAsync("preview", "--expect-no-changes");
    }

    [Step]
    public Task PoolMaster_IsDeleted_TheRunningProxyFollowsItsSuccessor() => Stack.LosesNoWriteAsync(async () =>
    {
        var proxies = await ProxyStartsAsync();
        var master = await PoolMasterAsync();

        await Project.ReplacePodsAsync(master);

        await Project.WaitUntilHealthyAsync();
        Assert.NotEqual(master, await PoolMasterAsync());
        Assert.Equal(proxies, await ProxyStartsAsync());
    });

    /// <summary>The steps of docs/how-to/restart.md#stop-and-start.</summary>
    [Step]
    public async Task StopAndStart_WhileClientsWrite_LoseNoWrite()
    {
        // The master must not be the member that a new set would choose.
        if (await PoolMasterAsync() == s_poolServers[0])
            (await Project.RunAsync("switchover", "twemproxy", s_poolServers[0], "--yes")).Succeeded();

        await Stack.LosesNoWriteAsync(async () =>
        {
            Stack.Set("stopped", "true");
            (await PulumiAsync("up", "--yes")).Says("[effect: stop]");
            Assert.Empty(await Project.ListAsync("Pod", "!job-name"));
            await PulumiAsync("preview", "--refresh", "--expect-no-changes");
            (await Project.RunAsync("status")).Succeeded().Says("stopped");
            (await Project.RunAsync("connect", "cluster", "--", "PING")).Failed("RI4750");
            (await Project.RunAsync("backup run")).Failed("RI4750");

            Stack.Set("stopped", null);
            (await Project.RunAsync("up", "--yes", "--fail-on", "data-loss")).Succeeded().Says("starts 6 pods");
        });

        (await Project.RunAsync("status")).Succeeded();
        var events = (await Project.RunAsync("events", "--all")).Succeeded().Output;
        Assert.All(await Project.PodsAsync(RedisServers), pod => Assert.Matches($"{pod.Name} +pod-stop", events));
    }

    /// <summary>The steps of docs/reference/images.md#valkey. The other changes share the restart.</summary>
    [Step]
    public async Task Up_ValkeyASidecarAndANewPassword_LosesNoWriteAndRefusesTheWayBack()
    {
        const string Password = "another:password@for/the-lab";

        // Versions and engines store these types in different formats.
        await RepliesAsync("HSET hash f v\nEXPIRE hash 9000\nXADD stream 1-1 f v", "cluster");
        DeclareSidecar();
        foreach (var name in RedisTopologies)
        {
            Project.Set($"{name}.image", null);
            Project.Set($"{name}.engine", "valkey");
            Project.Set($"{name}.password", $"'{Password}'");
            Project.Set($"{name}.previousPassword", $"'{await Project.SecretAsync($"{name}-auth", "password")}'");
        }

        await Stack.LosesNoWriteAsync(async () => (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            "Redis 7.0 becomes Valkey 9.1", "Redis 7.2 becomes Valkey 9.1", "can't be rolled back"));

        Assert.Matches(@"^v\n[78]\d{3}\n1\n$", await RepliesAsync("HGET hash f\nTTL hash\nXLEN stream", "cluster"));
        (await Project.RunAsync("status")).Succeeded();
        await Project.HasKeysInMetricsAsync("cluster", s_members[0]);
        Assert.DoesNotContain("lab/redis:7", await PodFieldsAsync("!job-name", "{..image}"));
        foreach (var pod in await Project.PodsAsync(RedisServers))
        {
            Assert.Contains("valkey_version:9.1", await Project.RedisAsync(pod.Name, "INFO server"));
            Assert.Contains("fetched", await InSidecarAsync(pod.Name, "cat /mnt/word"));
        }

        // The sidecar of one deployment is an application of another, and only knows its binding Secret.
        var uri = await Project.SecretAsync("cluster-binding", "uri");
        var read = $"redis-cli -c --insecure -u {uri} GET {{a}}cluster";
        Assert.Contains("kept", await InSidecarAsync(s_poolServers[0], read));
        Assert.Equal(Password, await Project.SecretAsync("twemproxy-binding-main", "password"));
        await WayBackIsRefusedAsync();
    }

    [Step]
    public async Task Up_SeveralChangesWithKubectl_RevertsAllAndKeepsTheKeys()
    {
        await Project.KubectlAsync("scale", "statefulset", "cluster-2", "--replicas=2");
        await Project.KubectlAsync("delete", "service", "cluster");
        await Project.KubectlAsync("delete", "statefulset", "cluster-0", "--cascade=orphan");
        await Project.KubectlAsync("set", "resources", "statefulset", "cluster-1", "-c", "redis", "--requests=cpu=7m");
        await Project.KubectlAsync("delete", "poddisruptionbudget", "cluster-2");

        // A surplus pod counts as a server with data until its agent answers.
        await Project.WaitForLogAsync("cluster-2-1", "Ready to accept connections", "redis");
        var status = await StatusAnswer.ReadAsync(Project);
        status.Command.ExitedWith(1);
        Assert.True(status.Names("StatefulSet cluster-2", "RI4903"), status.Command.Output);
        Assert.True(status.Names("Service cluster", "RI4901"), status.Command.Output);
        Assert.True(status.Names("StatefulSet cluster-0", "RI4901"), status.Command.Output);
        Assert.True(status.Names("StatefulSet cluster-1", "RI4906"), status.Command.Output);
        Assert.True(status.Names("PodDisruptionBudget cluster-2", "RI4901"), status.Command.Output);

        (await Project.UpAsync()).Succeeded();

        await Stack.HasKeysAsync();
        (await Project.RunAsync("status")).Succeeded();
    }

    /// <summary>After a restore, the Services have new IPs, and new pods mount the Secret with the old ones.</summary>
    [Step]
    public async Task Members_TheirServicesAreRestored_FindTheirNewIps()
    {
        List<string> ips = [];
        foreach (var service in s_members.Select(member => $"{member}-ip"))
        {
            var manifest = await ObjectBackup.ExportAsync(Project, Kinds.Service, service);
            await Project.KubectlAsync("delete", "service", service);
            await ObjectBackup.RestoreAsync(Project, manifest);
            ips.Add(await Project.AddressAsync(service));
        }

        await Project.ReplacePodsAsync(s_members);

        await Stack.HasKeysAsync();
        await Project.WaitUntilHealthyAsync();
        foreach (var member in s_members)
        {
            var view = await Project.RedisAsync(member, "CLUSTER NODES");
            Assert.All(ips, ip => Assert.Contains($" {ip}:", view));
        }
    }

    protected override async Task DeployAsync()
    {
        Stack.Declare();
        Stack.Set("networkPolicy", "false");
        Stack.Set("clients", null);
        Stack.Set("tls", "{ plainText: true }");

        // OpenShift assigns such a user.
        Stack.Set("pod", "{ userId: 1000680000, groupId: 1000680000 }");
        foreach (var name in RedisTopologies)
            Project.Set($"{name}.image", name == "cluster" ? Lab.OldRedisImage : "docker.io/lab/redis:7.2");
        Project.Set("twemproxy.proxy.replicas", "1");
        Project.Set("twemproxy.pools.main.shards", "1");
        Project.Set("twemproxy.pools.main.replicasPerShard", "1");
        Project.Set("cluster.users", "[ { name: app, rules: '~app:* +@read' } ]");
        Project.Set("cluster.monitoring", "{}");
        Project.Set("cluster.backups.to.claim.name", "backups");
        Project.Set("cluster.backups.schedule", BackupLab.InTwelveHours);

        // A stop must keep the last writes without an AOF, and the PVCs in spite of their policy.
        Project.Set("cluster.persistence", "{ appendOnly: off, snapshots: true }");
        Project.Set("cluster.storage.claims.retentionPolicy", "Delete");

        await Project.CreateClaimAsync("backups");
        await Project.UsePlainPulumiAsync();
        await PulumiAsync("up", "--yes", "--skip-preview");
        await Stack.WriteKeysAsync();
    }

    private static string Container(string name, string script) => $$"""
        - name: {{name}}
          image: "{{Images.Redis}}"
          command: [ sh, -c, "{{script}}" ]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ ALL ] } }
          volumeMounts: {{Mounts}}
        """;

    /// <summary>An init container writes a word to a volume, which it shares with the sidecar.</summary>
    private void DeclareSidecar()
    {
        Stack.Set("pod.initContainers", Container("fetch", "echo fetched > /mnt/word"));
        Stack.Set("pod.sidecars", Container("helper", "trap exit TERM; sleep 9999 & wait"));
        Stack.Set("pod.volumes", "[ { name: more, emptyDir: {} } ]");
        Stack.Set("pod.volumeMounts", Mounts);
    }

    private Task<string> InSidecarAsync(string pod, string command) =>
        Project.KubectlAsync(["exec", pod, "-c", "helper", "--", .. command.Split(' ')]);

    private async Task WayBackIsRefusedAsync()
    {
        Project.Set("twemproxy.engine", null);
        (await Project.RunAsync("preview")).Refused("RI4807 ", "Keep Valkey 9.1");
        Project.Set("twemproxy.engine", "valkey");
    }

    private async Task<CliResult> PulumiAsync(string verb, params string[] arguments)
    {
        Project.IsPlain = true;
        var result = await Project.RunAsync(verb, arguments);
        Project.IsPlain = false;
        return result.Succeeded();
    }

    private async Task<string> PoolMasterAsync()
    {
        var replication = await Project.RedisAsync(s_poolServers[0], "INFO replication");
        return replication.Contains("role:master") ? s_poolServers[0] : s_poolServers[1];
    }

    private Task<string> ProxyStartsAsync() =>
        PodFieldsAsync("app.kubernetes.io/component=proxy", "{..metadata.uid} {..restartCount}");

    private Task<string> PodFieldsAsync(string labels, string path) =>
        Project.KubectlAsync("get", "pods", "-l", labels, "-o", $"jsonpath={path}");

    /// <summary>The same as long as no object is replaced, no Secret changes, and no container restarts.</summary>
    private async Task<string?[]> SnapshotAsync() =>
    [
        .. (await Project.ObjectsAsync()).Select(item => $"{item.Key} {item.Value.Uid}"),
        .. (await Project.ListAsync("Secret")).Select(secret => $"{secret["metadata"]!["name"]} {secret["data"]}"),
        await Project.PodStartsAsync(),
        await Project.OutputAsync("connectionStrings", "cluster"),
    ];
}

[Trait("Category", "Soak")]
public sealed class OperationsSoakJourney(Journey.State state) : OperationsJourney(state)
{
    protected override string[] Topologies => [.. base.Topologies, "standalone", "sentinel", "zookeeper"];

    [Step]
    public Task ScaleOutAndIn_ShardsHaveReplicas_LoseNoWrite() => Stack.LosesNoWriteAsync(async () =>
    {
        foreach (var shards in (string[])["2", "1"])
        {
            Project.Set("twemproxy.pools.main.shards", shards);
            (await Project.UpAsync()).Succeeded().Says("moved in", "writers waited");
        }
    });
}
