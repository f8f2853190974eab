using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Backups;

/// <summary>The servers of a topology, with the users of Jobs. Server s is the first master of shard s.</summary>
internal sealed class BackedUpServers(
    RedisServers servers, BackupTopology topology, string version, CancellationToken token) : IAsyncDisposable
{
    private readonly ClusterConnections _connections = servers.Connect(
        new() { Tls = servers.CaCertificate is { } authority ? new() { CaCertificate = authority } : null });

    /// <summary>The arguments that give a server the users.</summary>
    public static string[] User =>
    [
        .. new[] { SystemUser.Backup, SystemUser.Restore }.SelectMany(user =>
            $"--user {user.Name} on >{AccessFiles.PasswordOf(user)} {user.Rules}".Split(' ')),
    ];

    public int Shards => Declared.DistinctBy(server => server.Shard).Count();

    public BackupTopology Topology => topology;

    public string Version => version;

    public IReadOnlyList<BackupServer> Declared =>
        [.. servers.Started.Select(member => new BackupServer($"shard-{member.Shard}", member.Host, member.Port))];

    /// <summary>The ring of a pool with these shards.</summary>
    public RingPool Ring =>
        new("", [.. Declared.Select(server => new RingServer(server.Shard, server.Shard, 6379, 1)).Distinct()]);

    /// <summary>What the pods of a deployment with TLS mount.</summary>
    public (string Name, string Text)[] TlsFiles => servers.CaCertificate is not { } authority ? [] :
        [("internal", "tls"), ("ca.crt", authority), ("tls.crt", Pem("cert.pem")), ("tls.key", Pem("key.pem"))];

    public RedisServer this[int server] => servers.Servers[server];

    /// <summary>A small deployment with what is special about its topology: a replica, slots or a ring.</summary>
    public static async Task<BackedUpServers> StartAsync(
        BackupTopology topology, CancellationToken token, string version = TestServers.System)
    {
        var (shards, replicas) = topology switch
        {
            BackupTopology.Sentinel => (1, 1),
            BackupTopology.Cluster => (3, 0),
            BackupTopology.Twemproxy => (2, 0),
            _ => (1, 0),
        };
        var started = await StartAsync(topology, shards, replicas, token, version);
        if (topology == BackupTopology.Twemproxy)
        {
            var fence = RingFenceText.Format(new(1, false, started.Ring, null));
            await started.SendToMastersAsync(ServerMarker.Fence.Write(fence));
        }

        return started;
    }

    public static async Task<BackedUpServers> StartAsync(
        BackupTopology topology, int shards, int replicas, CancellationToken token,
        string version = TestServers.System, bool hasTls = false)
    {
        string[] extra =
        [
            "--cluster-enabled", topology == BackupTopology.Cluster ? "yes" : "no", "--repl-diskless-sync-delay", "0",
            .. version == TestServers.Redis62 ? Array.Empty<string>()
                : ["--enable-debug-command", "yes", "--enable-module-command", "yes", .. User],
        ];
        var started = new BackedUpServers(
            await (hasTls ? RedisServers.StartWithTlsAsync(shards, replicas, "", extra)
                : RedisServers.StartVersionAsync(version, shards, replicas, extra)),
            topology, version, token);
        try
        {
            await started.JoinAsync(shards, replicas);
            return started;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    public async Task<RespValue> SendAsync(int server, RespCommand command) =>
        (await _connections.ExecuteAsync(servers.Started[server], [command], token))[0];

    /// <summary>Errors are among the replies.</summary>
    public Task<RespValue[]> SendAsync(int server, IReadOnlyList<RespCommand> commands) =>
        _connections.SendAsync(servers.Started[server], commands, new(TimeSpan.FromMinutes(1)), token);

    /// <summary>Words are separated by spaces.</summary>
    public Task<RespValue> SendAsync(int server, string words) =>
        SendAsync(server, RespCommand.Create(words.Split(' ')));

    /// <summary>Sends a command to the master of its key, which is the second word.</summary>
    public Task<RespValue> SendToOwnerAsync(string words) => SendAsync(ShardOf(words.Split(' ')[1]), words);

    public Task SendToMastersAsync(string words) => SendToMastersAsync(RespCommand.Create(words.Split(' ')));

    public async Task SendToMastersAsync(params RespCommand[] commands)
    {
        foreach (var master in servers.Started.Take(Shards))
            await _connections.ExecuteAsync(master, commands, token);
    }

    /// <summary>The shard in which clients look for a key, as long as no slots have moved.</summary>
    public int ShardOf(string key) => topology == BackupTopology.Cluster
        ? (int)((KeySlot.Compute(key) + 0.5) * Shards / SlotRange.SlotCount)
        : new KeyRing(Ring).IndexOf(Encoding.UTF8.GetBytes(key));

    /// <summary>The number of keys in all masters.</summary>
    public async Task<long> CountKeysAsync() =>
        (await Task.WhenAll(Enumerable.Range(0, Shards).Select(InfoAsync))).Sum(info => info.KeyCount);

    /// <summary>Replaces the data of the first server by that of a snapshot.</summary>
    public Task LoadAsync(string snapshot)
    {
        File.Copy(snapshot, $"{this[0].Folder}/dump.rdb", overwrite: true);
        return SendAsync(0, "DEBUG RELOAD NOSAVE");
    }

    public async Task<InfoText> InfoAsync(int server) => InfoText.Parse((await SendAsync(server, "INFO")).Text);

    public async Task UntilAsync(int server, Func<InfoText, bool> holds)
    {
        while (!holds(await InfoAsync(server)))
            await Task.Delay(10, token);
    }

    public async ValueTask DisposeAsync()
    {
        await _connections.DisposeAsync();
        await servers.DisposeAsync();
    }

    private string Pem(string name) => File.ReadAllText(Path.Combine(this[0].Folder, "..", name));

    private async Task JoinAsync(int shards, int replicas)
    {
        if (topology == BackupTopology.Cluster)
            await RedisCli.CreateAsync(servers, replicas, token);
        for (var replica = shards; replica < servers.Servers.Count; replica++)
        {
            if (topology != BackupTopology.Cluster)
                await SendAsync(replica, $"REPLICAOF 127.0.0.1 {this[replica % shards].Port}");
            await UntilAsync(replica, info => info.Text("master_link_status") == "up");
        }
    }
}
