using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>Lets all databases of a server share one connection.</summary>
internal static class Databases
{
    /// <summary>Returns a server that sends its commands to this database.</summary>
    public static KeyServer In(this KeyServer server, int database)
    {
        if (database == 0)
            return server;
        return server with
        {
            SendAsync = (commands, cancellationToken) => SendAsync(server, database, commands, cancellationToken),
        };
    }

    /// <summary>
    /// Each pipeline ends by selecting database 0 again, which the other users of the connection rely on.
    /// </summary>
    private static async Task<RespValue[]> SendAsync(
        KeyServer server, int database, IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken)
    {
        var select = RespCommand.Create("SELECT", $"{database}");
        var selectDefault = RespCommand.Create("SELECT", "0");
        var replies = await server.SendAsync([select, .. commands, selectDefault], cancellationToken);
        if (replies[0].IsError)
            throw new RedisErrorException($"SELECT {database} at {server.Name}", replies[0].Text);
        return replies[1..^1];
    }
}
