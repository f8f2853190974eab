using System.Collections.Immutable;
using Pulumi.Experimental;
using Redis.Tests.Harness;
using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace Redis.Tests.Sentinel;

/// <summary>Servers and Sentinels on loopback that start with the first server as their master.</summary>
public sealed class AgentlessSet : IAsyncDisposable
{
    public const string Name = "cache";
    public const string Password = "for-this-test";

    public string Folder { get; } = ServerFolder.Create("redisinfra-set-");
    private readonly ClusterConnections _servers =
        new(new DirectConnector(), new ClusterAccess { Password = Password });
    private readonly ClusterConnections _sentinels =
        new(new DirectConnector(), new ClusterAccess { Password = Password });

    public AgentlessSet() => Nodes = new SentinelNodes(_servers, _sentinels);

    public SentinelNodes Nodes { get; }

    public List<RedisServer> Servers { get; } = [];

    public List<RedisServer> Sentinels { get; } = [];

    public async Task StartAsync(int servers, int sentinels, CancellationToken cancellationToken)
    {
        for (var i = 0; i < servers; i++)
        {
            string[] role = Servers.Count == 0 ? [] : ["--replicaof", "127.0.0.1", $"{Servers[0].Port}"];
            await StartServerAsync(role, cancellationToken);
        }
        for (var i = 0; i < sentinels; i++)
        {
            var port = FreePorts.Next();
            var folder = Directory.CreateDirectory(Path.Combine(Folder, $"{port}")).FullName;
            await File.WriteAllTextAsync(Path.Combine(folder, "sentinel.conf"), $"""
                port {port}
                bind 127.0.0.1
                logfile log
                requirepass {Password}
                sentinel sentinel-pass {Password}
                sentinel monitor {Name} 127.0.0.1 {Servers[0].Port} 2
                sentinel auth-pass {Name} {Password}

                """, cancellationToken);
            Sentinels.Add(RedisServer.Start(folder, port, "sentinel.conf", "--sentinel"));
            await Sentinels[^1].WaitUntilListeningAsync(cancellationToken);
        }
    }

    /// <summary>Without arguments for its role, the server is a master that no Sentinel knows.</summary>
    public async Task StartServerAsync(string[] role, CancellationToken cancellationToken)
    {
        var port = FreePorts.Next();
        string[] arguments =
        [
            "--port", $"{port}", "--bind", "127.0.0.1", "--save", "", "--logfile", "log",
            "--repl-diskless-sync-delay", "0", "--requirepass", Password, "--masterauth", Password, .. role,
        ];
        Servers.Add(RedisServer.Start(Path.Combine(Folder, $"{port}"), port, arguments));
        await Servers[^1].WaitUntilListeningAsync(cancellationToken);
    }

    public Task AskSentinelAsync(int index, CancellationToken cancellationToken, params string[] words) =>
        Nodes.AskSentinelAsync(At(Sentinels[index]), cancellationToken, ["SENTINEL", .. words]);

    public static string At(RedisServer server) => $"127.0.0.1:{server.Port}";

    /// <summary>What a program declares of them: all but those at the places that are named.</summary>
    public ImmutableDictionary<string, PropertyValue> Inputs(
        int quorum, IReadOnlyCollection<int>? withoutServers = null, IReadOnlyCollection<int>? withoutSentinels = null)
    {
        var members = Members("data", Servers, withoutServers ?? []);
        var sentinels = Members("sentinel", Sentinels, withoutSentinels ?? []);
        var set = new DeclaredSet(Name, members, sentinels, quorum)
        {
            DownAfterMs = 2000,
            FailoverTimeoutMs = 10_000,
            MinReplicas = 1,
        };
        return TopologyBag.Create(set, Password);
    }

    /// <summary>As all that ever were started say it.</summary>
    public Task<ObservedSet> LookAsync(CancellationToken cancellationToken) => SentinelSetReader.ReadAsync(
        Nodes, Name, [], Sentinels.Select(one => new DeclaredMember("", At(one))),
        cancellationToken);

    public Task AskAsync(RedisServer server, CancellationToken cancellationToken, params string[] words) =>
        Nodes.AskServerAsync(At(server), cancellationToken, words);

    public async ValueTask DisposeAsync()
    {
        await _servers.DisposeAsync();
        await _sentinels.DisposeAsync();
        foreach (var server in Sentinels.Concat(Servers))
            server.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private static ImmutableArray<DeclaredMember> Members(
        string name, List<RedisServer> servers, IReadOnlyCollection<int> without) =>
    [
        .. Enumerable.Range(0, servers.Count).Except(without)
            .Select(index => new DeclaredMember($"{name}-{index}", At(servers[index]))),
    ];
}
