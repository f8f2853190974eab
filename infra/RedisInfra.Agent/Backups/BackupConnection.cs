using System.Net.Sockets;
using RedisInfra.Admin.Resp;
using RedisInfra.Admin.Ring;
using RedisInfra.Model.Backups;
using RedisInfra.Model.ClusterMembers;
using RedisInfra.Model.Ring;

namespace RedisInfra.Agent;

/// <summary>The commands of a backup at one server.</summary>
internal sealed class BackupConnection(RespConnection connection, BackupServer server, BackupTopology topology)
    : IAsyncDisposable
{
    /// <summary>The way to a server, with the password and the certificates that are mounted now.</summary>
    public static RespConnectionOptions OptionsOf(BackupServer server)
    {
        var access = AccessFolder.Now;
        return new()
        {
            Name = $"{server}",
            Host = server.Host,
            User = BackupLayout.User,
            Password = access.Read(BackupLayout.Password),
            Tls = access.Read("internal") == "tls" && access.Certificates is { } own
                ? new() { CaCertificate = own.Authority, Own = (own.Certificate, own.Key) } : null,
            Connect = async token =>
                new NetworkStream(await Network.ConnectAsync(server.Host, server.Port, token), ownsSocket: true),
        };
    }

    public async Task<ServerReading> ReadAsync()
    {
        RespCommand[] more = topology switch
        {
            BackupTopology.Cluster => [RespCommand.Of("CLUSTER", "INFO"), RespCommand.Of("CLUSTER", "NODES")],
            BackupTopology.Twemproxy => [ServerNote.Fence.Read, ServerNote.Move.Read],
            _ => [],
        };
        var replies = await ExecuteAsync([RespCommand.Of("INFO"), .. more]);
        var info = replies[0].Text;
        return topology switch
        {
            BackupTopology.Cluster =>
                new(server, $"{info}\n{replies[1].Text}") { Node = NodeTable.Parse(replies[2].Text).Self },
            BackupTopology.Twemproxy => new(server, info)
            {
                Fence = RingFenceText.Read("", ServerNote.TextOf(replies[1])),
                IsRingMoving = ServerNote.TextOf(replies[2]) != "",
            },
            _ => new(server, info),
        };
    }

    /// <summary>A longer pause of somebody else isn't shortened by it.</summary>
    public async Task<ServerReading> PauseAndReadAsync(TimeSpan time)
    {
        await ExecuteAsync([RespCommand.Of("CLIENT", "PAUSE", $"{(int)time.TotalMilliseconds}", "WRITE")]);
        return await ReadAsync();
    }

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private async Task<RespValue[]> ExecuteAsync(RespCommand[] commands)
    {
        var replies = await connection.ExecuteManyAsync(commands);
        return Array.FindIndex(replies, reply => reply.IsError) is >= 0 and var failed
            ? throw new RedisErrorException($"{commands[failed].Name} at {server}", replies[failed].Text) : replies;
    }
}
