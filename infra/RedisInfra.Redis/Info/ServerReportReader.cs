using System.Globalization;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Info;

/// <summary>Asks a server what it holds. The agent does this, and the provider while the agent is down.</summary>
public static class ServerReportReader
{
    /// <summary>Reads the report of a running server.</summary>
    /// <param name="kind">The kind of the server. It decides which commands are sent.</param>
    /// <param name="send">Sends a command, and throws if the reply is an error.</param>
    /// <param name="sendMany">Sends commands, and returns errors among the replies.</param>
    /// <exception cref="RedisErrorException">The server refuses to say what it holds.</exception>
    public static async Task<ServerReport> ReadAsync(
        ServerKind kind, Func<string[], Task<RespValue>> send, Func<RespCommand[], Task<RespValue[]>> sendMany)
    {
        // This comes first, so that a slot migration is also seen if it ends just after INFO has counted the keys.
        var clusterInfo = kind == ServerKind.Cluster ? await ReadClusterAsync("INFO") : null;
        var info = await send(["INFO"]);
        var save = await ReadSettingAsync("save") ?? "";
        var databases = int.Parse(await ReadSettingAsync("databases") ?? "0", CultureInfo.InvariantCulture);
        var nodes = kind == ServerKind.Cluster ? await ReadClusterAsync("NODES") : null;
        return new(info.Text, nodes ?? "", SavesSnapshots: save != "", databases)
        {
            ClusterInfo = clusterInfo,
            IsInSentinelSet = kind == ServerKind.Member,
        };

        // The server may refuse this while it loads its data.
        async Task<string?> ReadClusterAsync(string subcommand)
        {
            var replies = await sendMany([RespCommand.Create("CLUSTER", subcommand)]);
            return replies is [{ IsError: false } reply] ? reply.Text : null;
        }

        async Task<string?> ReadSettingAsync(string name)
        {
            if (kind == ServerKind.Sentinel)
                return null; // It has no CONFIG command.
            return await send(["CONFIG", "GET", name]) is { Items: [_, var value] } ? value.Text : null;
        }
    }
}
