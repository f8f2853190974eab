using System.Net;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>The commands of a backup at one server.</summary>
internal sealed class BackupConnection(RespConnection connection, BackupServer server, BackupTopology topology)
    : IAsyncDisposable
{
    public KeyServer Keys { get; } = KeyServer.From(connection);

    /// <summary>The way to a server, with the password and the certificates that are mounted now.</summary>
    public static RespConnectionOptions OptionsOf(BackupServer server, BackupSettings settings)
    {
        var access = JobPod.Access;
        return new()
        {
            Name = $"{server}",
            Host = server.Host,
            User = settings.Restore is null ? BackupLayout.User : BackupLayout.RestoreUser,
            Password = access.Read(settings.Restore is null ? BackupLayout.Password : BackupLayout.RestorePassword),
            Tls = access.Read("internal") == "tls" && access.Certificates is { } own
                ? new() { CaCertificate = own.CaCertificate, Own = (own.Certificate, own.Key) } : null,
            Connect = async token =>
                await JobPod.Network.ConnectAsync(new DnsEndPoint(server.Host, server.Port), token),
        };
    }

    public async Task<ServerReading> ReadAsync()
    {
        RespCommand[] more = topology switch
        {
            BackupTopology.Cluster => [RespCommand.Create("CLUSTER", "INFO"), RespCommand.Create("CLUSTER", "NODES")],
            BackupTopology.Twemproxy => [ServerMarker.Fence.Read, ServerMarker.Move.Read],
            _ => [],
        };
        var replies = await Keys.ExecuteAsync([RespCommand.Create("INFO"), .. more, ServerMarker.Restore.Read], default);
        var info = replies[0].Text;
        ServerReading reading = topology switch
        {
            BackupTopology.Cluster =>
                new(server, $"{info}\n{replies[1].Text}") { Node = NodeTable.Parse(replies[2].Text).Self },
            BackupTopology.Twemproxy => new(server, info)
            {
                Fence = RingFenceText.Read("", ServerMarker.TextOf(replies[1])),
                IsRingMoving = ServerMarker.TextOf(replies[2]) != "",
            },
            _ => new(server, info),
        };
        return reading with { Restore = ServerMarker.TextOf(replies[^1]) };
    }

    /// <summary>A longer pause of somebody else isn't shortened by it.</summary>
    public async Task<ServerReading> PauseAndReadAsync(TimeSpan time)
    {
        await Keys.ExecuteAsync(RespCommand.Create("CLIENT", "PAUSE", $"{(int)time.TotalMilliseconds}", "WRITE"), default);
        return await ReadAsync();
    }

    public ValueTask DisposeAsync() => connection.DisposeAsync();
}
