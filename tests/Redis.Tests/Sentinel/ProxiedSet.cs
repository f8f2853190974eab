using System.Diagnostics;
using System.Net.Sockets;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Provider.Security;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Sentinel;

/// <summary>Debian's HAProxy with the files of a proxy's pod, in front of a master and a replica on loopback.</summary>
internal sealed class ProxiedSet(bool hasTls = false) : IDisposable
{
    private const string Domain = "nodes.test";

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-haproxy-").FullName;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(90));
    private readonly List<RespConnection> _connections = [];
    private readonly int _live = FreePorts.Next(), _ready = FreePorts.Next();
    private Process? _proxy;

    public LoopbackDns Dns { get; } = new();

    public List<RedisServer> Members { get; } = [];

    public List<FakeAgent> Agents { get; } = [];

    /// <summary>A connection to each member that doesn't go through the proxy.</summary>
    public List<RespConnection> Admins { get; } = [];

    public int WritePort { get; } = FreePorts.Next();

    public int ReadPort { get; } = FreePorts.Next();

    private KeyPair Authority { get; } =
        CertificateMaker.CreateCa("test", TimeProvider.System.GetUtcNow(), TimeSpan.FromDays(1));

    public CancellationToken Deadline => _deadline.Token;

    /// <param name="address">The address of the members; their names unless set.</param>
    public async Task<ProxiedSet> StartAsync(string? address = null)
    {
        var ports = ServerPorts.With(hasTls ? new RedisTlsArgs() : null);
        var config = HaProxyConfig.Render(["cache-0", "cache-1"], Domain, ports, SentinelDefaults.DownAfter);
        for (var number = 0; number < 2; number++)
        {
            var (name, port) = ($"cache-{number}.{Domain}", await AddMemberAsync());
            Agents.Add(new FakeAgent(name));
            config = config.Replace($"{name}:{ports.ClientPort(ServerDefaults.Port)}", $"{address ?? name}:{port}")
                .Replace($"{name}:{PodLayout.ProbePort}", $"{address ?? name}:{Agents[^1].Port}");
        }

        Agents[0].Lead(10);
        await Admins[1].ExecuteAsync(Deadline, "REPLICAOF", "127.0.0.1", $"{Members[0].Port}");
        await File.WriteAllTextAsync(Path.Combine(_folder, "haproxy.cfg"), Here(config)
            .Replace("parse-resolv-conf", $"nameserver test {Dns.Address}")
            .Replace($":{(hasTls ? SentinelDefaults.WriteTlsPort : ServerDefaults.Port)}\"", $":{WritePort}\"")
            .Replace($":{(hasTls ? SentinelDefaults.ReadTlsPort : SentinelDefaults.ReadPort)}\"", $":{ReadPort}\"")
            .Replace($":{SentinelDefaults.LivePort}\"", $":{_live}\"")
            .Replace($"({SentinelDefaults.LivePort},", $"({_live},")
            .Replace($":{SentinelDefaults.ReadyPort}\"", $":{_ready}\""), Deadline);
        foreach (var (name, text) in HaProxyConfig.Scripts)
            await File.WriteAllTextAsync(Path.Combine(_folder, name), Here(text), Deadline);
        _proxy = Process.Start("setsid", ["sh", Path.Combine(_folder, "start.sh")]);
        await LeadsToAsync(WritePort, 0);
        // HAProxy takes a server for healthy until its first check.
        await Task.Delay(TimeSpan.FromSeconds(1), Deadline);
        await LeadsToAsync(ReadPort, 1);
        return this;
    }

    public void Signal(int signal) => Assert.Equal(0, Signals.Kill(_proxy!.Id, signal));

    public async Task<RespConnection> ConnectAsync(int port, string host = "127.0.0.1")
    {
        var connection = await RespConnection.ConnectAsync(
            new RespConnectionOptions
            {
                Name = $"{port}",
                Connect = async cancellationToken =>
                {
                    var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                    await socket.ConnectAsync(host, port, cancellationToken);
                    return new NetworkStream(socket, ownsSocket: true);
                },
                Host = $"cache-0.{Domain}",
                Tls = hasTls && (port == WritePort || port == ReadPort)
                    ? new TlsSettings { CaCertificate = Authority.Certificate } : null,
                CommandTimeout = TimeSpan.FromSeconds(30),
            },
            Deadline);
        _connections.Add(connection);
        return connection;
    }

    /// <summary>The number of the member that answers; -1 if the connection is closed.</summary>
    public async Task<int> MemberOfAsync(RespConnection connection)
    {
        try
        {
            var port = (await connection.ExecuteAsync(Deadline, "CONFIG", "GET", "port")).Items[1].Text;
            return Members.FindIndex(member => $"{member.Port}" == port);
        }
        catch (RedisConnectionException)
        {
            return -1;
        }
    }

    /// <summary>The same for a new connection.</summary>
    public async Task<int> MemberAtAsync(int port)
    {
        try
        {
            return await MemberOfAsync(await ConnectAsync(port));
        }
        catch (RedisConnectionException)
        {
            return -1;
        }
    }

    public Task LeadsToAsync(int port, int member) => UntilAsync(async () => await MemberAtAsync(port) == member);

    public Task IsReadyAsync(bool isReady) => UntilAsync(async () =>
    {
        using var client = new HttpClient();
        using var reply = await client.GetAsync($"http://127.0.0.1:{_ready}/ready", Deadline);
        return reply.IsSuccessStatusCode == isReady;
    });

    public async Task UntilAsync(Func<Task<bool>> condition)
    {
        while (!await condition())
            await Task.Delay(50, Deadline);
    }

    public void Dispose()
    {
        if (_proxy is not null)
            Signals.KillGroup(_proxy);
        Members.ForEach(member => member.Dispose());
        Agents.ForEach(agent => agent.Dispose());
        _connections.ForEach(connection => _ = connection.DisposeAsync().AsTask());
        _proxy?.Dispose();
        Dns.Dispose();
        _deadline.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <returns>The port at which the proxy reaches it.</returns>
    private async Task<int> AddMemberAsync()
    {
        var (port, secure) = (FreePorts.Next(), FreePorts.Next());
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{port}")).FullName;
        WriteCertificate(folder);
        await File.WriteAllTextAsync(Path.Combine(folder, "redis.conf"), $"""
            port {port}
            logfile log
            save ""
            repl-diskless-sync-delay 0
            {(hasTls ? $"tls-port {secure}\ntls-cert-file tls.crt\ntls-key-file tls.key\ntls-auth-clients no" : "")}
            """, Deadline);
        Members.Add(RedisServer.Start(folder, port, "redis.conf"));
        await Members[^1].WaitUntilListeningAsync(Deadline);
        Admins.Add(await ConnectAsync(port));
        return hasTls ? secure : port;
    }

    private void WriteCertificate(string folder)
    {
        if (!hasTls)
            return;
        var pair = CertificateMaker.CreateServer(
            Authority, [$"*.{Domain}"], TimeProvider.System.GetUtcNow(), TimeSpan.FromDays(1));
        File.WriteAllText(Path.Combine(folder, ServerTls.Certificate), pair.Certificate);
        File.WriteAllText(Path.Combine(folder, ServerTls.Key), pair.PrivateKey);
    }

    private string Here(string text) => text.Replace(PodLayout.ConfigFolder, _folder);
}
