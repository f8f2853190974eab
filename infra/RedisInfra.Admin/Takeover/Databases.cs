using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>Lets all databases of a server share one connection.</summary>
internal static class Databases
{
    /// <summary>The server in this database. Each pipeline ends in database 0 again.</summary>
    public static KeyServer In(this KeyServer server, int database) => database == 0 ? server : server with
    {
        SendAsync = async (commands, token) =>
        {
            var replies = await server.SendAsync(
                [RespCommand.Create("SELECT", $"{database}"), .. commands, RespCommand.Create("SELECT", "0")], token);
            return replies[0].IsError
                ? throw new RedisErrorException($"SELECT {database} at {server.Name}", replies[0].Text)
                : replies[1..^1];
        },
    };
}
