using System.Net;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The commands of a backup at one server.</summary>
internal sealed class BackupConnection(RespConnection connection, BackupServer server, BackupTopology topology)
    : IAsyncDisposable
{
    public KeyServer Keys { get; } = KeyServer.From(connection);

    public static RespConnectionOptions OptionsForBackup(BackupServer server) =>
        OptionsOf(server, BackupLayout.User, BackupLayout.Password);

    public static RespConnectionOptions OptionsForRestore(BackupServer server) =>
        OptionsOf(server, BackupLayout.RestoreUser, BackupLayout.RestorePassword);

    public async Task<ServerReading> ReadAsync()
    {
        RespCommand[] topologyCommands = topology switch
        {
            BackupTopology.Cluster => [RespCommand.Create("CLUSTER", "INFO"), RespCommand.Create("CLUSTER", "NODES")],
            BackupTopology.Twemproxy => [ServerMarker.Fence.Read, ServerMarker.Move.Read],
            _ => [],
        };
        RespCommand[] commands = [RespCommand.Create("INFO"), .. topologyCommands, ServerMarker.Restore.Read];
        var replies = await Keys.ExecuteAsync(commands, default);
        var info = replies[0].Text;
        ServerReading reading = topology switch
        {
            BackupTopology.Cluster =>
                new(server, $"{info}\n{replies[1].Text}") { Node = NodeTable.Parse(replies[2].Text).Self },
            BackupTopology.Twemproxy => new(server, info)
            {
                Fence = RingFenceText.Read("", ServerMarker.TextOf(replies[1])).OrFail("its stored ring"),
                IsRingMoving = ServerMarker.TextOf(replies[2]) != "",
            },
            _ => new(server, info),
        };
        return reading with { Restore = ServerMarker.TextOf(replies[^1]) };
    }

    /// <summary>Pauses writes, and reads the server. Redis doesn't shorten a longer pause of another client.</summary>
    public async Task<ServerReading> PauseAndReadAsync(TimeSpan time)
    {
        var pause = RespCommand.Create("CLIENT", "PAUSE", $"{(int)time.TotalMilliseconds}", "WRITE");
        await Keys.ExecuteAsync(pause, default);
        return await ReadAsync();
    }

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    /// <summary>The options for a connection, with the password and the certificates that are mounted now.</summary>
    private static RespConnectionOptions OptionsOf(BackupServer server, string user, string passwordFile)
    {
        var access = JobPod.Access;
        return new()
        {
            Name = $"{server}",
            Host = server.Host,
            User = user,
            Password = access.Read(passwordFile),
            Tls = access.Read("internal") == "tls" && access.Certificates is { } mounted
                ? new()
                {
                    CaCertificate = mounted.CaCertificate,
                    ClientCertificate = (mounted.Certificate, mounted.Key),
                }
                : null,
            Connect = async cancellationToken =>
                await JobPod.Network.ConnectAsync(new DnsEndPoint(server.Host, server.Port), cancellationToken),
        };
    }
}
