using RedisInfra.Components;

namespace Kubernetes.Tests.Changes;

/// <summary>A change that would stop servers or lose keys is refused, and the servers go on serving.</summary>
public sealed class DataCheckTests
{
    private const string Claims = "storage: { claims: { size: 200Mi } }";
    private const string Older = $"image: {Lab.OldRedisImage}";

    /// <summary>300 keys of 100 kB in one slot.</summary>
    private const string Fill =
        "-c EVAL \"for i = 1, 300 do redis.call('SET', '{a}' .. i, string.rep('x', 100000)) end\" 1 {a}";

    [LabTheory]
    [InlineData("standalone", "q-0")]
    [InlineData("sentinel", "q-0 q-1")]
    [InlineData("cluster", "q-0-0")]
    [InlineData("twemproxy", "q-a-0")]
    public async Task Preview_DataOrPodsWouldNotFit_IsRefusedWithFigures(string topology, string pods)
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, topology, "256Mi");
        (await project.UpAsync()).Succeeded();
        foreach (var pod in pods.Split(' '))
            await project.RedisAsync(pod, Fill);
        var starts = await project.PodStartsAsync();

        Write(project, topology, "256Mi", "maxMemoryPercent: 10", $"{Older}\npod: {{ priorityClass: no-such-class }}");
        (await project.RunAsync("preview")).Refused(
            "RI4804 ", "keys in 3", "it would refuse writes", "RI4807 ", "the new image has Redis 7.0", "RI4810 ",
            "no PriorityClass with name no-such-class");
        Write(project, topology, "9000Gi", "", "engine: valkey");
        (await project.UpAsync()).Failed("RI4807 ", "Valkey 9.1", "RI4812 ", "the largest node has");

        Assert.Equal(starts, await project.PodStartsAsync());
        Write(project, topology, "256Mi");
        (await project.RunAsync("up", "--yes")).Succeeded();
        Assert.Equal(starts, await project.PodStartsAsync());
    }

    [LabFact]
    public async Task PlainPulumi_KeysWouldBeEvicted_NeedsConsentToExactlyThisChange()
    {
        const string Cache = "maxMemoryPolicy: allkeys-lru", Less = $"{Cache}\nmaxMemoryPercent: 10";
        await using var project = await CliProject.CreateAsync();
        await project.UsePlainPulumiAsync();
        Write(project, "standalone", "256Mi", Cache);
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", Fill);

        Write(project, "standalone", "256Mi", Less);
        var code = (await project.RunAsync("up", "--yes")).Failed("RI4805 ", "would evict about").Consent;
        Assert.Equal("300", await project.RedisAsync("q-0", "DBSIZE"));
        Write(project, "standalone", "256Mi", $"{Less}\nallowDataLoss: {code}");
        (await project.UpAsync()).Succeeded();
        Assert.NotEqual("300", await project.RedisAsync("q-0", "DBSIZE"));

        Write(project, "standalone", "200Mi", $"{Less}\nallowDataLoss: {code}");
        (await project.UpAsync()).Failed("RI4805 ");
    }

    [LabFact]
    public async Task Up_OnlyCopyIsInItsPod_IsRefusedUnlessItIsACache()
    {
        await using var project = await CliProject.CreateAsync();
        Declare("64Mi", "");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", "SET key value");

        Declare("80Mi", "");
        (await project.RunAsync("up", "--yes")).Refused("RI4801 ", "1 key (");
        Declare("80Mi", "allowDataLoss: always");
        (await project.RunAsync("up", "--yes", "--fail-on", "data-loss")).Refused("data-loss: q: q-0 must restart");
        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));
        (await project.UpAsync()).Succeeded();

        void Declare(string memory, string more) => project.WriteDeployment("q", $$"""
            topology: standalone
            storage: { ephemeral: {} }
            resources: { cpu: 10m, memory: {{memory}} }
            {{more}}
            """);
    }

    /// <summary>The digest of an image tells no version, and nothing but a server knows all directives.</summary>
    [LabFact]
    public async Task Up_OnlyATrialCanTell_LeavesTheServerRunning()
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, "standalone", "128Mi", "", Older);
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", "SET key value");
        var starts = await project.PodStartsAsync();

        Write(project, "standalone", "128Mi", "config: { tcp-backlog: many }", Older);
        (await project.UpAsync()).Failed("RI4813 ", "tcp-backlog many", "No pod was restarted");
        Write(project, "standalone", "128Mi", "", $"image: {Images.RedisExporter}");
        (await project.RunAsync("up", "--yes")).Failed("unknown: q: up finds out on trial", "RI4813 ");
        Write(project, "standalone", "128Mi", "", $"{Older}\npod: {{ pullPolicy: Always }}");
        (await project.UpAsync()).Failed("RI4813 ");
        Assert.Equal(starts, await project.PodStartsAsync());

        Write(project, "standalone", "128Mi");
        (await project.UpAsync()).Succeeded();
        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));
        Assert.Equal(["q-0"], (await project.PodsAsync()).Select(pod => pod.Name));
    }

    [LabFact]
    public async Task Up_LessMemoryAfterKeysWereDeleted_LoadsTheRest()
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, "standalone", "256Mi", "config: { auto-aof-rewrite-percentage: 0 }");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", Fill.Replace("300", "700"));
        await project.RedisAsync("q-0", "FLUSHALL");
        await project.RedisAsync("q-0", "SET key value");

        Write(project, "standalone", "64Mi");
        (await project.UpAsync()).Succeeded();

        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));
    }

    [LabFact]
    public async Task Up_PersistenceOnAndFewerDatabases_KeepTheKeys()
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, "standalone", "64Mi", "persistence: { appendOnly: off, snapshots: false }");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", "SET key value");
        Assert.Contains("maximum allowed size", await project.RedisAsync("q-0", "SETRANGE big 500000000 x"));

        Write(project, "standalone", "64Mi");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", "-n 9 SET scratch 1");
        Write(project, "standalone", "64Mi", "config: { databases: 4 }");
        (await project.UpAsync()).Failed("RI4808 ");
        await project.RedisAsync("q-0", "-n 9 FLUSHDB");
        (await project.UpAsync()).Succeeded();

        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));
    }

    [LabFact]
    public async Task Preview_SmallerFolderOrQuota_IsRefused()
    {
        await using var project = await CliProject.CreateAsync();
        Declare("500Mi", "64Mi");
        (await project.UpAsync()).Succeeded();
        await project.KubectlAsync("create", "quota", "small", "--hard", "limits.memory=1Gi");
        await project.KubectlAsync("wait", "quota/small", "--for", "jsonpath={.status.used}");

        Declare("16Mi", "512Mi");

        (await project.RunAsync("preview")).Refused("RI4815 ", "sizeLimit is 16.0 MiB", "RI4811 ", "allows 1Gi");

        void Declare(string folder, string memory) => project.WriteDeployment("q", $$"""
            topology: sentinel
            replicasPerShard: 1
            proxy: none
            sentinelResources: { cpu: 10m, memory: 48Mi }
            storage: { ephemeral: { sizeLimit: {{folder}} } }
            resources: { cpu: 10m, memory: {{memory}} }
            """);
    }

    /// <summary>The keys alone would fit. But they also fill the replication backlogs of their new masters.</summary>
    [LabFact]
    public async Task Up_FewerShardsWithReplicas_EvictsNothing()
    {
        await using var project = await CliProject.CreateAsync();
        Declare(4, 0);
        (await project.UpAsync()).Succeeded();
        // maxmemory is 33.5 MiB, with 4.2 MiB for the backlog.
        foreach (var pod in Enumerable.Range(0, 4).Select(shard => $"q-{shard}-0"))
        {
            await project.RedisAsync(pod, """
                EVAL "#!lua flags=allow-cross-slot-keys
                local n, i = 0, 0
                while n < 2040 do
                    i = i + 1
                    if not redis.pcall('SET', 'k' .. i, string.rep('x', 10000)).err then n = n + 1 end
                end" 0
                """);
        }

        Declare(4, 1);
        (await project.UpAsync()).Succeeded();
        Declare(3, 1);

        (await project.RunAsync("preview")).Refused("RI3206 ", "would evict keys");

        void Declare(int shards, int replicas) => project.WriteDeployment("q", $$"""
            shards: {{shards}}
            replicasPerShard: {{replicas}}
            topology: cluster
            maxMemoryPolicy: allkeys-lru
            resources: { cpu: 10m, memory: 128Mi }
            """);
    }

    [LabFact]
    public async Task Status_FullServer_Exits1()
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, "standalone", "256Mi", "maxMemoryPercent: 10");
        (await project.UpAsync()).Succeeded();

        await project.RedisAsync("q-0", Fill);

        (await project.RunAsync("status")).Failed("RI6064 q-0", "refuses writes");
    }

    /// <summary>A sample wouldn't find the key among the others.</summary>
    [LabTheory]
    [InlineData("topology: cluster\nreplicasPerShard: 0\n{0}\n{1}", 4, "q-3-0", "{a}")]
    [InlineData("topology: twemproxy\npools:\n  a:\n    {0}\n    {1}", 2, "q-a-1", "{a}")]
    public async Task Preview_KeyTooLargeToMove_IsRefused(string lines, int shards, string last, string tag)
    {
        await using var project = await CliProject.CreateAsync();
        Declare(shards);
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync(last, $"""
            -c EVAL "for i = 1, 5000 do redis.call('SET', KEYS[1] .. i, 1) end
            for i = 1, 300 do redis.call('RPUSH', KEYS[1] .. 'big', string.rep('x', 100000)) end" 1 {tag}
            """);

        Declare(shards - 1);

        (await project.RunAsync("preview")).Refused("RI3217 ", $"key {tag}big at {last} takes");

        // Redis 7.0 has no atomic slot migration.
        void Declare(int count) => project.WriteDeployment("q", $"{Older}\n" + lines.Replace("{0}", $"shards: {count}")
            .Replace("{1}", "resources: { cpu: 10m, memory: 256Mi }"));
    }

    /// <param name="project">The project.</param>
    /// <param name="topology">That of the deployment "q".</param>
    /// <param name="memory">That of its servers.</param>
    /// <param name="servers">Other keys of its servers, which belong to the pool in twemproxy.</param>
    /// <param name="more">Other keys of the deployment.</param>
    private static void Write(CliProject project, string topology, string memory, string servers = "", string more = "")
    {
        var lines = $"{Claims}\nresources: {{ cpu: 10m, memory: {memory} }}\n{servers}";
        project.WriteDeployment("q", $"topology: {topology}\n{more}\n" + topology switch
        {
            "sentinel" => $"replicasPerShard: 1\nproxy: none\nsentinelResources: {{ cpu: 10m, memory: 48Mi }}\n{lines}",
            "cluster" => $"replicasPerShard: 0\n{lines}",
            "twemproxy" => $"pools:\n  a:\n    shards: 1\n    {lines.Replace("\n", "\n    ")}",
            _ => lines,
        });
    }
}
