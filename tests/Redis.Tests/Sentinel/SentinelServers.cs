using Redis.Tests.Harness;
using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Sentinel;

/// <summary>A master, two replicas and Sentinels on loopback.</summary>
public sealed class SentinelServers : IAsyncDisposable
{
    public const string Name = "cache";
    public string Folder { get; } = ServerFolder.Create("redisinfra-sentinel-");
    private readonly ClusterConnections _servers = new(new DirectConnector(), new ClusterAccess());
    private readonly ClusterConnections _sentinels = new(new DirectConnector(), new ClusterAccess());

    private SentinelServers() => Nodes = new SentinelNodes(_servers, _sentinels);

    public List<RedisServer> Servers { get; } = [];

    public List<RedisServer> Sentinels { get; } = [];

    public SentinelNodes Nodes { get; }

    public string AnySentinel => At(Sentinels[0]);

    public static async Task<SentinelServers> StartAsync(CancellationToken cancellationToken)
    {
        var set = new SentinelServers();
        try
        {
            for (var i = 0; i < 3; i++)
                set.StartServer();
            foreach (var server in set.Servers)
                await server.WaitUntilListeningAsync(cancellationToken);
            for (var i = 0; i < 3; i++)
                await set.StartSentinelAsync(cancellationToken);
            foreach (var sentinel in set.Sentinels)
                await sentinel.WaitUntilListeningAsync(cancellationToken);
            await set.UntilAsync(seen => SentinelHealth.Check(seen).IsEmpty
                && seen.Answering.Count() == 3 && seen.Watching.Count() == 3, cancellationToken);
            foreach (var sentinel in set.Sentinels)
                await set.MayPromoteAsync(At(sentinel), cancellationToken);
            return set;
        }
        catch
        {
            await set.DisposeAsync();
            throw;
        }
    }

    public static string At(RedisServer server) => $"127.0.0.1:{server.Port}";

    public async Task<ObservedSet> UntilAsync(Func<ObservedSet, bool> isSo, CancellationToken cancellationToken)
    {
        while (true)
        {
            var seen = await SentinelSetReader.ReadAsync(Nodes, Name, [], [new("any", AnySentinel)], cancellationToken);
            if (isSo(seen))
                return seen;
            await Task.Delay(100, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _servers.DisposeAsync();
        await _sentinels.DisposeAsync();
        foreach (var server in Sentinels.Concat(Servers))
            server.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    /// <summary>Sentinel promotes only who has answered its INFO, which it asks for after it has heard of it.</summary>
    private async Task MayPromoteAsync(string sentinel, CancellationToken cancellationToken)
    {
        while (true)
        {
            var replicas = await Nodes.AskSentinelAsync(sentinel, cancellationToken, "SENTINEL", "REPLICAS", Name);
            if (replicas.Items.All(replica => LinkOf(replica) == "ok"))
                return;
            await Task.Delay(100, cancellationToken);
        }
    }

    private static string LinkOf(RespValue replica) => replica.Items
        .SkipWhile(field => field.Text != "master-link-status").ElementAt(1).Text;

    private void StartServer()
    {
        var port = FreePorts.Next();
        string[] arguments =
        [
            "--port", $"{port}", "--bind", "127.0.0.1", "--save", "", "--logfile", "log",
            "--repl-diskless-sync-delay", "0",
        ];
        string[] following = Servers.Count == 0 ? [] : ["--replicaof", "127.0.0.1", $"{Servers[0].Port}"];
        Servers.Add(RedisServer.Start(Path.Combine(Folder, $"{port}"), port, [.. arguments, .. following]));
    }

    private async Task StartSentinelAsync(CancellationToken cancellationToken)
    {
        var port = FreePorts.Next();
        var folder = Directory.CreateDirectory(Path.Combine(Folder, $"{port}")).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "sentinel.conf"), $"""
            port {port}
            bind 127.0.0.1
            logfile log
            sentinel monitor {Name} 127.0.0.1 {Servers[0].Port} 2
            sentinel down-after-milliseconds {Name} 5000
            sentinel failover-timeout {Name} 20000

            """, cancellationToken);
        Sentinels.Add(RedisServer.Start(folder, port, "sentinel.conf", "--sentinel"));
    }
}
