using System.Diagnostics;
using System.Net.Sockets;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Bench;

/// <summary>Cluster nodes or single servers on loopback in a temporary folder, for a measurement.</summary>
internal sealed class LoopbackServers : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-bench-").FullName;
    private readonly List<Process> _processes = [];
    private readonly List<Member> _members = [];
    private readonly bool _isCluster;

    private LoopbackServers(bool isCluster) => _isCluster = isCluster;

    /// <summary>A folder of theirs, which goes with them.</summary>
    public string Folder => _folder;

    /// <summary>All of them: the first member of each shard, then the second.</summary>
    public IReadOnlyList<Member> Members => _members;

    /// <summary>They as shards.</summary>
    public DesiredCluster Desired => DesiredCluster.Create("bench", _members);

    /// <summary>"host:port" of each, masters first: as redis-cli takes them.</summary>
    public IEnumerable<string> Endpoints => _members.Select(member => member.Endpoint);

    /// <summary>Half of them masters, the others a replica each.</summary>
    public static Task<LoopbackServers> StartAsync(int nodes, CancellationToken cancellationToken) =>
        StartAsync(ServerBuild.System, nodes / 2, replicas: 1, cancellationToken);

    public static Task<LoopbackServers> StartAsync(
        ServerBuild build, int shards, int replicas, CancellationToken cancellationToken) =>
        StartAsync(build, shards, replicas, isCluster: true, cancellationToken);

    /// <summary>Servers that know nothing of one another.</summary>
    public static Task<LoopbackServers> StartSinglesAsync(
        ServerBuild build, int count, CancellationToken cancellationToken) =>
        StartAsync(build, count, replicas: 0, isCluster: false, cancellationToken);

    private static async Task<LoopbackServers> StartAsync(
        ServerBuild build, int shards, int replicas, bool isCluster, CancellationToken cancellationToken)
    {
        var servers = new LoopbackServers(isCluster);
        try
        {
            for (var index = 0; index <= replicas; index++)
            {
                for (var shard = 0; shard < shards; shard++)
                    servers.Launch(build, shard, index);
            }
            foreach (var member in servers._members)
                await ListeningAsync(member, cancellationToken);
            return servers;
        }
        catch
        {
            await servers.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }
        Directory.Delete(_folder, recursive: true);
    }

    private void Launch(ServerBuild build, int shard, int index)
    {
        var port = FreePorts.Next();
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{port}")).FullName;
        var start = build.Server(
        [
            "--port", $"{port}", "--bind", "127.0.0.1", "--cluster-enabled", _isCluster ? "yes" : "no", "--save", "",
            "--logfile", "log", "--enable-debug-command", "local",
        ]);
        start.WorkingDirectory = folder;
        _processes.Add(Process.Start(start) ?? throw new InvalidOperationException("redis-server didn't start"));
        _members.Add(new Member($"bench-{port}", shard, index, "127.0.0.1", port));
    }

    private static async Task ListeningAsync(Member member, CancellationToken cancellationToken)
    {
        const int MaxTries = 500;
        for (var tries = 0; ; tries++)
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync(member.Host, member.Port, cancellationToken);
                return;
            }
            catch (SocketException) when (tries < MaxTries)
            {
                await Task.Delay(20, cancellationToken);
            }
        }
    }
}
