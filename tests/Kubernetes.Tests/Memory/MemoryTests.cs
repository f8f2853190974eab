using static Kubernetes.Tests.Memory.StressedServer;

namespace Kubernetes.Tests.Memory;

/// <summary>Whatever clients do, no single server is killed for memory, and each can load its files again.</summary>
public sealed class MemoryTests
{
    private const string Replica = "copy";

    private static readonly Dictionary<string, string> s_persistence = new()
    {
        ["both"] = "{}",
        ["log"] = "{ snapshots: false }",
        ["snapshots"] = "{ appendOnly: off }",
        ["none"] = "{ appendOnly: off, snapshots: false }",
        [Replica] = "{}",
    };

    [LabFact]
    public Task Servers_OfTheSmallestSize_AreNeverKilled() => RunAsync("64Mi");

    [LabFact(Timeout = 45 * 60 * 1000)]
    [Trait("Category", "Soak")]
    public Task Servers_OfTheDefaultSize_AreNeverKilled() => RunAsync("512Mi");

    private static async Task RunAsync(string memory)
    {
        await using var project = await CliProject.CreateAsync();
        await File.WriteAllTextAsync(project.StackFile, $"""
            config:
              kubernetes:context: {Lab.Context}
              kubernetes:namespace: {project.Namespace}
              redis-infra:redis:

            """ + string.Concat(s_persistence.Select(one => $$"""
                    {{one.Key}}: { topology: standalone, networkPolicy: false, persistence: {{one.Value}},
                      resources: { cpu: 10m, memory: {{memory}} } }

                """)));
        (await project.UpAsync()).Succeeded();
        await using var replica = await ConnectAsync(project, Replica, $"{Replica}-0");

        foreach (var name in s_persistence.Keys.Except([Replica]))
        {
            await using var server = await ConnectAsync(project, name, $"{name}-0");
            await FillAsync(server);
            await SaveAsync(server, name is "both" or "log" ? "BGREWRITEAOF" : "BGSAVE");
            await SyncAsync(server, replica);
            await server.StallClientsAsync();
            var keys = (await server.InfoAsync()).KeyCount;
            await server.AssertNeverKilledAsync();
            await replica.AssertNeverKilledAsync();

            await project.ReplacePodsAsync(server.Pod);
            await server.AssertNeverKilledAsync();
            if (name != "none")
                Assert.Equal($"{keys}", await project.RedisAsync(server.Pod, "DBSIZE"));
        }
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

    /// <summary>The replica is full with the keys of the last server, and a second one never reads.</summary>
    private static async Task SyncAsync(StressedServer server, StressedServer replica)
    {
        await server.AskAsync("CONFIG", "SET", "repl-diskless-sync-delay", "0");
        await replica.AskAsync("CONFIG", "SET", "masteruser", "default", "masterauth", server.Password);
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
