using System.Net.Sockets;
using System.Text;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Agents;

/// <summary>Whatever clients do, no server is killed for memory, and each can load its files again.</summary>
public sealed class MemoryTests
{
    private const string Replica = "copy";
    private const int Port = 6379, Stalled = 20, Small = 4000, Large = 40_000;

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

    private async Task RunAsync(string memory)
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
        await using var replica = await Server.OfAsync(project, Replica);

        foreach (var name in s_persistence.Keys.Except([Replica]))
        {
            await using var server = await Server.OfAsync(project, name);
            await FillAsync(server);
            await SaveAsync(server, name is "both" or "log" ? "BGREWRITEAOF" : "BGSAVE");
            await SyncAsync(server, replica);
            await StallAsync(server);
            var keys = (await server.InfoAsync()).KeyCount;
            await IsAliveAsync(project, $"{name}-0");
            await IsAliveAsync(project, $"{Replica}-0");

            await project.ReplacePodsAsync($"{name}-0");
            await IsAliveAsync(project, $"{name}-0");
            if (name != "none")
                Assert.Equal($"{keys}", await project.RedisAsync($"{name}-0", "DBSIZE"));
        }
    }

    /// <summary>First until writes are refused. Then larger values evict the small ones.</summary>
    private static async Task FillAsync(Server server)
    {
        Assert.StartsWith("OOM", await server.WriteAsync(Small));
        await server.AskAsync("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        await server.WriteAsync(Large);
        Assert.NotEqual(0, (await server.InfoAsync()).Number("evicted_keys"));
    }

    /// <summary>The delay keeps the child alive until every key has been written again.</summary>
    private static async Task SaveAsync(Server server, string command)
    {
        await server.UntilAsync(IsIdle, "no save runs");
        await server.AskAsync("CONFIG", "SET", "rdb-key-save-delay", "1000");
        await server.AskAsync(command);
        await server.WriteAsync(Small);
        await server.WriteAsync(Large);
        await server.AskAsync("CONFIG", "SET", "rdb-key-save-delay", "0");
        await server.UntilAsync(IsIdle, "the save ends");

        static bool IsIdle(InfoText info) =>
            info.Number("rdb_bgsave_in_progress") + info.Number("aof_rewrite_in_progress") == 0;
    }

    /// <summary>The replica is full with the keys of the last server, and a second one never reads.</summary>
    private static async Task SyncAsync(Server server, Server replica)
    {
        await server.AskAsync("CONFIG", "SET", "repl-diskless-sync-delay", "0");
        await replica.AskAsync("CONFIG", "SET", "masteruser", "default", "masterauth", server.Password);
        await replica.AskAsync("REPLICAOF", server.Address, $"{Port}");
        using (await server.DeafAsync("REPLCONF capa eof\r\n", "PSYNC ? -1\r\n"))
        {
            await server.WriteAsync(Small);
            await server.WriteAsync(Large);
        }

        await replica.UntilAsync(info => info.Text("master_link_status") == "up", "the replica has the keys");
        await replica.AskAsync("REPLICAOF", "NO", "ONE");
    }

    private static async Task StallAsync(Server server)
    {
        var message = new string('x', 100_000);
        Socket[] clients = [];
        // Right after the sync, the server may be above maxmemory, and Redis 8 then refuses SUBSCRIBE.
        await Poll.UntilAsync(SubscribeAsync, Poll.Healing, () => "all clients have subscribed");
        await AssertClosedAsync();

        // The buffers of the first reader could evict the key, and the other readers would then not stall.
        await server.AskAsync("SET", "large", message);
        await server.AskAsync("CONFIG", "SET", "maxmemory-policy", "noeviction");
        await ConnectAsync(string.Concat(Enumerable.Repeat("GET large\r\n", 3000)));
        await AssertClosedAsync();

        async Task ConnectAsync(string commands)
        {
            Array.ForEach(clients, client => client.Dispose());
            clients = await Task.WhenAll(Enumerable.Range(0, Stalled).Select(_ => server.DeafAsync(commands)));
        }

        async Task<bool> SubscribeAsync()
        {
            await ConnectAsync("SUBSCRIBE news\r\n");
            return (await server.InfoAsync()).Number("pubsub_clients") == Stalled;
        }

        async Task AssertClosedAsync()
        {
            for (var sent = 0; sent < server.MaxMemory; sent += message.Length)
                await server.AskAsync("PUBLISH", "news", message);
            await server.UntilAsync(info => info.Number("connected_clients") < Stalled, "stalled clients are closed");
            Array.ForEach(clients, client => client.Dispose());
        }
    }

    /// <summary>The kernel also counts a child that it has killed, which restarts no container.</summary>
    private static async Task IsAliveAsync(CliProject project, string pod)
    {
        var restarts = await project.KubectlAsync(
            "get", "pod", pod, "-o", "jsonpath={.status.containerStatuses[0].restartCount}");
        var kills = await project.ShellAsync(
            pod, "cd /sys/fs/cgroup; grep -hs '^oom_kill ' memory.events memory/memory.oom_control || :");
        Assert.Equal($"{pod}: 0 restarts, oom_kill 0", $"{pod}: {restarts} restarts, {kills}");
    }

    private sealed record Server(string Address, string Password) : IAsyncDisposable
    {
        private readonly ProxyClient _client = new(Address, Port, Password);

        public long MaxMemory { get; private set; }

        public static async Task<Server> OfAsync(CliProject project, string name)
        {
            var server = new Server(
                (await project.PodsAsync()).Single(pod => pod.Name == $"{name}-0").Address,
                await project.SecretAsync($"{name}-auth", "password"));
            server.MaxMemory = (await server.InfoAsync()).Number("maxmemory");
            return server;
        }

        public Task<string> AskAsync(params string[] words) => _client.SaysAsync(words);

        public async Task<InfoText> InfoAsync() => InfoText.Parse(await AskAsync("INFO"));

        public Task UntilAsync(Func<InfoText, bool> condition, string what) => Poll.UntilAsync(
            async () => await _client.AskAsync("INFO") is { } info && condition(InfoText.Parse(info)), Poll.Healing,
            () => what);

        /// <summary>Writes more than fits, as fast as one client can. Returns the last reply.</summary>
        public async Task<string> WriteAsync(int bytes)
        {
            var (value, batch, last) = (Convert.ToBase64String(RandomBytes(bytes / 4 * 3)), 400_000 / bytes, "");
            for (var first = 0; first < MaxMemory * 3 / 2 / bytes; first += batch)
            {
                last = (await _client.SendAsync(
                    [.. Enumerable.Range(first, batch).Select(
                        key => RespCommand.Create("SET", $"{bytes}:{key}", value))]))
                    [^1].Text;
            }

            return last;
        }

        /// <summary>A client that sends these lines, and doesn't read the answers to the last ones.</summary>
        public async Task<Socket> DeafAsync(params string[] lines)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4096 };
            await socket.ConnectAsync(Address, Port);
            foreach (var line in lines[..^1].Prepend($"AUTH {Password}\r\n"))
            {
                await socket.SendAsync(Encoding.ASCII.GetBytes(line));
                await socket.ReceiveAsync(new byte[64]);
            }

            await socket.SendAsync(Encoding.ASCII.GetBytes(lines[^1]));
            return socket;
        }

        public ValueTask DisposeAsync() => _client.DisposeAsync();

        /// <summary>Files can't compress them.</summary>
        private static byte[] RandomBytes(int count) =>
            System.Security.Cryptography.RandomNumberGenerator.GetBytes(count);
    }
}
