using static Lab.Tests.Memory.StressedServer;

namespace Lab.Tests.Memory;

/// <summary>Whatever clients do, no single server is killed for memory, and each can load its files again.</summary>
public sealed class MemoryTests
{
    public static IEnumerable<object[]> Cases =>
        from memory in new[] { "64Mi", "512Mi" }
        from persistence in Persistence.Keys
        select new object[] { memory, persistence };

    [LabFact]
    public Task Server_OfTheSmallestSize_IsNeverKilled() => Server_OfEachKind_IsNeverKilled("64Mi", "both");

    [LabTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Cases))]
    public async Task Server_OfEachKind_IsNeverKilled(string memory, string persistence)
    {
        await using var project = await CliProject.CreateAsync();
        var lines = $"{{ topology: standalone, networkPolicy: false, resources: {{ cpu: 10m, memory: {memory} }} }}";
        project.WriteDeployments(("full", lines), ("copy", lines));
        project.Set("full.persistence", Persistence[persistence]);
        (await project.UpAsync()).Succeeded();
        await using var server = await ConnectAsync(project, "full", "full-0");
        await using var replica = await ConnectAsync(project, "copy", "copy-0");

        await FillAsync(server);
        await SaveAsync(server, persistence is "both" or "aof" ? "BGREWRITEAOF" : "BGSAVE");
        await SyncAsync(server, replica);
        await server.StallClientsAsync();
        var keys = (await server.InfoAsync()).KeyCount;
        await server.AssertNeverKilledAsync();
        await replica.AssertNeverKilledAsync();

        await project.ReplacePodsAsync(server.Pod);
        await server.AssertNeverKilledAsync();
        if (persistence != "none")
            Assert.Equal($"{keys}", await project.RedisAsync(server.Pod, "DBSIZE"));
    }

    [LabFact]
    public async Task Cache_OfTheExample_SurvivesValuesThatKeepChangingTheirSize()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteScenario("cheap-cache");
        Assert.DoesNotContain("warning", (await project.UpAsync()).Succeeded().Output);
        await using var server = await ConnectAsync(project, "cache", "cache-0");

        foreach (var bytes in (int[])[Small, Large, 400, 13_000, 1500, 100_000, Small, 700, Large])
            await server.WriteAsync(bytes);

        await server.AssertNeverKilledAsync();
        (await project.RunAsync("status")).Succeeded();
    }

    /// <summary>The VerticalPodAutoscaler also resizes pods in this way.</summary>
    [LabFact]
    public async Task Limit_ThatSomethingElseHasLowered_IsReported()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("full", "{ topology: standalone, resources: { cpu: 10m } }");
        (await project.UpAsync()).Succeeded();

        const string Lowered = "{ name: redis, resources: { requests: { memory: 256Mi }, limits: { memory: 256Mi } } }";
        await project.KubectlAsync(
            "patch", "pod", "full-0", "--subresource=resize", "-p", $"spec: {{ containers: [ {Lowered} ] }}");

        await Poll.UntilAsync(
            async () => await project.RunAsync("status") is { Exit: 3 } status
                && status.Output.Contains("limit is 256.0 MiB, but maxmemory is sized for the declared 512.0 MiB"),
            Poll.Healing, () => "status names both limits");
    }

    /// <summary>First until writes are refused. Then larger values evict the small ones.</summary>
    private static async Task FillAsync(StressedServer server)
    {
        Assert.StartsWith("OOM", await server.WriteAsync(Small));
        await server.AskAsync("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        await server.WriteAsync(Large);
        Assert.NotEqual(0, (await server.InfoAsync()).Number("evicted_keys"));
    }

    /// <summary>The delay keeps the child alive until every key has been written again.</summary>
    private static async Task SaveAsync(StressedServer server, string command)
    {
        await server.UntilAsync(IsIdle, "no save runs");
        await server.AskAsync("CONFIG", "SET", "rdb-key-save-delay", "1000");
        await server.AskAsync(command);
        await server.WriteAsync(Small);
        await server.WriteAsync(Large);
        await server.AskAsync("CONFIG", "SET", "rdb-key-save-delay", "0");
        await server.UntilAsync(IsIdle, "the save ends");
    }

    /// <summary>The replica is full of other keys, and a second one never reads.</summary>
    private static async Task SyncAsync(StressedServer server, StressedServer replica)
    {
        await replica.WriteAsync(Large);
        await server.AskAsync("CONFIG", "SET", "repl-diskless-sync-delay", "0");
        await replica.AskAsync("CONFIG", "SET", "masteruser", server.Admin.User!, "masterauth", server.Admin.Password);
        await replica.AskAsync("REPLICAOF", server.Address, $"{Port}");
        using (await server.ConnectDeafAsync("REPLCONF capa eof\r\n", "PSYNC ? -1\r\n"))
        {
            await server.WriteAsync(Small);
            await server.WriteAsync(Large);
        }

        await replica.UntilAsync(info => info.Text("master_link_status") == "up", "the replica has the keys");
        await replica.AskAsync("REPLICAOF", "NO", "ONE");
    }
}
