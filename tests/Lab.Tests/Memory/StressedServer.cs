using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Memory;

/// <summary>The server in one pod, and the stresses that fill its memory.</summary>
internal sealed class StressedServer(CliProject project, string pod, string address, string password, Login admin)
    : IAsyncDisposable
{
    /// <summary>The sizes of values, in bytes. Each is in another size class of the allocator.</summary>
    public const int Small = 4000, Large = 40_000;

    public const int Port = 6379;

    private const int StalledClients = 20;
    private const int BatchBytes = 400_000;

    /// <summary>A prime. With this step, a writer visits all keys in an order that leaves no page untouched.</summary>
    private const long Stride = 1_000_003;

    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    public static readonly Dictionary<string, string> Persistence = new()
    {
        ["both"] = "{ snapshots: true }",
        ["aof"] = "{}",
        ["snapshots"] = "{ appendOnly: off }",
        ["none"] = "{ appendOnly: off, snapshots: false }",
    };

    private readonly ProxyClient _client =
        new(address, Port, admin.Password, admin.User) { Timeout = TimeSpan.FromMinutes(2) };

    public string Pod => pod;

    public string Address => address;

    public string Password => password;

    public Login Admin => admin;

    public long MaxMemory { get; private set; }

    /// <summary>The longest time that a batch of writes has taken.</summary>
    public TimeSpan LongestWait { get; private set; }

    public static async Task<StressedServer> ConnectAsync(CliProject project, string deployment, string pod)
    {
        var address = (await project.PodsAsync()).Single(found => found.Name == pod).Address;
        var password = await project.SecretAsync($"{deployment}-auth", "password");
        var server = new StressedServer(project, pod, address, password, await project.AdminLoginAsync(deployment));
        server.MaxMemory = (await server.InfoAsync()).Number("maxmemory");
        return server;
    }

    public static bool IsIdle(InfoText info) =>
        info.Number("rdb_bgsave_in_progress") + info.Number("aof_rewrite_in_progress") == 0;

    public Task<string> AskAsync(params string[] words) => _client.SaysAsync(words);

    public async Task<InfoText> InfoAsync() => InfoText.Parse(await AskAsync("INFO"));

    /// <summary>The metrics of the memory guard by name; none for a server without the guard.</summary>
    public async Task<Dictionary<string, string>> GuardMetricsAsync()
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var text = await http.GetStringAsync($"http://{address}:{PodLayout.ProbePort}{PodLayout.MetricsPath}");
        return text.Split('\n').Where(line => line.StartsWith("redisinfra_memory_guard_", StringComparison.Ordinal))
            .Select(line => line.Split(' ')).ToDictionary(words => words[0], words => words[1]);
    }

    public Task UntilAsync(Func<InfoText, bool> condition, string what) => Poll.UntilAsync(
        async () => await _client.AskAsync("INFO") is { } info && condition(InfoText.Parse(info)), Patience,
        () => $"{what} on {pod}");

    /// <summary>Writes more than fits, as fast as one client can. Returns the last reply.</summary>
    public Task<string> WriteAsync(int bytes)
    {
        var keys = KeysThatOverfill(bytes);
        return SetAsync(bytes, Enumerable.Range(0, keys).Select(number => (int)(number * Stride % keys)));
    }

    /// <summary>Writes the same keys at random until other work has ended. That leaves holes in all pages.</summary>
    public async Task WriteAsync(int bytes, Task until)
    {
        await SetAsync(bytes, RandomKeys());
        await until;

        IEnumerable<int> RandomKeys()
        {
            while (!until.IsCompleted)
                yield return Random.Shared.Next(KeysThatOverfill(bytes));
        }
    }

    /// <summary>Subscribers and readers that never read their replies must be closed.</summary>
    public async Task StallClientsAsync()
    {
        var message = new string('x', 100_000);
        var usualClients = (await InfoAsync()).Number("connected_clients");
        var usualSubscribers = (await InfoAsync()).Number("pubsub_clients");
        // More bytes than the buffers of clients may have with any of the tested sizes.
        var aboveClientLimit = Math.Max(MaxMemory / 2, 64 << 20);
        Socket[] clients = [];
        // Right after a sync, the server may be above maxmemory, and Redis 8 then refuses SUBSCRIBE.
        await Poll.UntilAsync(SubscribeAsync, Poll.Healing, () => "all clients have subscribed");
        await AssertClosedAsync();

        // The buffers of the first reader could evict the key, and the other readers would then not stall.
        await AskAsync("SET", "large", message);
        await AskAsync("CONFIG", "SET", "maxmemory-policy", "noeviction");
        // Redis 8 shares the value among the replies, so each reader must exceed the limit by itself.
        var reads = Math.Max(3000, (int)(aboveClientLimit / message.Length));
        await ReconnectAsync(string.Concat(Enumerable.Repeat("GET large\r\n", reads)));
        await AssertClosedAsync();

        async Task ReconnectAsync(string commands)
        {
            Array.ForEach(clients, client => client.Dispose());
            clients = await Task.WhenAll(Enumerable.Range(0, StalledClients).Select(_ => ConnectDeafAsync(commands)));
        }

        async Task<bool> SubscribeAsync()
        {
            await ReconnectAsync("SUBSCRIBE news\r\n");
            return (await InfoAsync()).Number("pubsub_clients") >= usualSubscribers + StalledClients;
        }

        async Task AssertClosedAsync()
        {
            for (var sent = 0L; sent < aboveClientLimit; sent += message.Length)
                await AskAsync("PUBLISH", "news", message);
            await UntilAsync(
                info => info.Number("connected_clients") < usualClients + StalledClients - 1,
                "stalled clients are closed");
            Array.ForEach(clients, client => client.Dispose());
        }
    }

    /// <summary>A client that sends these lines, and doesn't read the answers to the last ones.</summary>
    public async Task<Socket> ConnectDeafAsync(params string[] lines)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4096 };
        await socket.ConnectAsync(address, Port);
        foreach (var line in lines[..^1].Prepend($"AUTH {password}\r\n"))
        {
            await socket.SendAsync(Encoding.ASCII.GetBytes(line));
            await socket.ReceiveAsync(new byte[64]);
        }

        await socket.SendAsync(Encoding.ASCII.GetBytes(lines[^1]));
        return socket;
    }

    /// <summary>The kernel also counts a child that it has killed, which restarts no container.</summary>
    public async Task AssertNeverKilledAsync()
    {
        var restarts = await project.KubectlAsync(
            "get", "pod", pod, "-o", "jsonpath={.status.containerStatuses[0].restartCount}");
        var kills = await project.ShellAsync(
            pod, "cd /sys/fs/cgroup; grep -hs '^oom_kill ' memory.events memory/memory.oom_control || :");
        Assert.Equal($"{pod}: 0 restarts, oom_kill 0", $"{pod}: {restarts} restarts, {kills}");
    }

    public ValueTask DisposeAsync() => _client.DisposeAsync();

    private int KeysThatOverfill(int bytes) => (int)(MaxMemory * 3 / 2 / bytes);

    private async Task<string> SetAsync(int bytes, IEnumerable<int> keys)
    {
        await using var writer = new ProxyClient(address, Port, password) { Timeout = _client.Timeout };
        // Files can't compress random values.
        var value = Convert.ToBase64String(RandomNumberGenerator.GetBytes(bytes / 4 * 3));
        var commands = keys.Select(key => RespCommand.Create("SET", $"{bytes}:{key}", value));
        var lastReply = "";
        foreach (var batch in commands.Chunk(BatchBytes / bytes))
        {
            var startedAt = Stopwatch.GetTimestamp();
            lastReply = (await writer.SendAsync(batch))[^1].Text;
            LongestWait = new[] { LongestWait, Stopwatch.GetElapsedTime(startedAt) }.Max();
        }

        return lastReply;
    }
}
