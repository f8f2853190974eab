using System.Collections.Immutable;
using System.Diagnostics;
using System.Net.Sockets;
using Redis.Tests.Scripts;
using Redis.Tests.Servers;
using RedisInfra.Admin.Resp;
using RedisInfra.Components;

namespace Redis.Tests.Persistence;

/// <summary>The folders of a cluster's only node on this machine: its scripts, redis.conf and data.</summary>
internal sealed class ClusterNodeFolder : IServer, IAsyncDisposable
{
    /// <summary>All that redis.conf and the shell have a meaning for.</summary>
    private const string Password = "a-\"quoted\"-\\pass'word#$HOME:{x}";

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-kept-").FullName;
    private readonly int _port = FreePorts.Next();
    private readonly int _pulsePort = FreePorts.Next();
    private Process? _process;
    private RespConnection? _connection;

    /// <summary>Where the data is.</summary>
    public string Store => Path.Combine(_folder, "store");

    /// <summary>Starts with this persistence, on what is there, and waits until it is ready.</summary>
    public async Task StartAsync(RedisPersistence persistence, CancellationToken cancellationToken)
    {
        Write(persistence);
        Launch();
        while (!PulsePort.IsOpen("127.0.0.1", _pulsePort))
        {
            Assert.False(_process!.HasExited, await LogAsync(cancellationToken));
            await Task.Delay(50, cancellationToken);
        }

        await ConnectAsync(cancellationToken);
    }

    public async Task<RespValue[]> SendAsync(CancellationToken cancellationToken, params RespCommand[] commands) =>
        await _connection!.ExecuteManyAsync(commands, cancellationToken);

    /// <summary>kill -9.</summary>
    public async Task KillAsync(CancellationToken cancellationToken)
    {
        // All processes of a container end with its first one.
        Signals.KillGroup(_process!);
        while (PulsePort.IsOpen("127.0.0.1", _pulsePort))
            await Task.Delay(5, cancellationToken);
    }

    /// <summary>As the kubelet does.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        Assert.Equal(0, Signals.Kill(_process!.Id, 15));
        await _process.WaitForExitAsync(cancellationToken);
        await KillAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        if (_process is not null)
            await KillAsync(CancellationToken.None);
        _process?.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private void Write(RedisPersistence persistence)
    {
        foreach (var folder in new[] { "etc", "run", "store" })
            Directory.CreateDirectory(Path.Combine(_folder, folder));
        AccessFiles.Write(
            Path.Combine(_folder, "access"), AccessFiles.Default(Password), [OwnUser.Admin, OwnUser.Replica]);
        var conf = ServerConfig.Render(
            new RedisStorage.Claims(), persistence,
            new ServerConfigValues(
                Quantity.Mebibytes(256), null,
                ImmutableDictionary<string, string>.Empty, []));
        WriteLocal(
            "redis.conf",
            $"{ScriptPods.WithoutGate(conf)}cluster-enabled yes\n".Replace("bind * -::*", "bind 127.0.0.1"));
        foreach (var (name, script) in RedisClusterConfig.Scripts)
            WriteLocal(name, script);
        // There are no others.
        foreach (var script in new[] { "recall.sh", "rejoin.sh" })
            WriteLocal(script, "exit 0\n");
    }

    private void WriteLocal(string name, string text) => File.WriteAllText(
        Path.Combine(_folder, "etc", name),
        text.Replace("6379", $"{_port}").Replace($"{ContainerParts.HealthPort}", $"{_pulsePort}")
            .Replace("/data", Store)
            .Replace(Logins.Folder, Path.Combine(_folder, "access"))
            .Replace("/etc/redisinfra", Path.Combine(_folder, "etc"))
            .Replace("/run/redisinfra", Path.Combine(_folder, "run")));

    private void Launch()
    {
        _process?.Dispose();
        var script = Path.Combine(_folder, "etc", "start.sh");
        var log = Path.Combine(_folder, "log");
        var start = new ProcessStartInfo("setsid", ["sh", "-c", $"exec sh {script} >{log} 2>&1"]);
        start.Environment["POD_IP"] = "127.0.0.1";
        start.Environment["POD_NAME"] = "orders-0-0";
        start.Environment["REDIS_DOMAIN"] = "orders.test.svc";
        _process = Process.Start(start)!;
    }

    private async Task<string> LogAsync(CancellationToken cancellationToken)
    {
        var log = Path.Combine(_folder, "log");
        return File.Exists(log) ? await File.ReadAllTextAsync(log, cancellationToken) : "";
    }

    private async Task ConnectAsync(CancellationToken cancellationToken)
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        _connection = await RespConnection.ConnectAsync(
            new RespConnectionOptions
            {
                Name = $"127.0.0.1:{_port}",
                Connect = async token =>
                {
                    var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
                    await socket.ConnectAsync("127.0.0.1", _port, token);
                    return new NetworkStream(socket, ownsSocket: true);
                },
                Password = Password,
                CommandTimeout = TimeSpan.FromSeconds(20),
            },
            cancellationToken);
    }
}
