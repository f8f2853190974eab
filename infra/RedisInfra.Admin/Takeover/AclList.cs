using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>Reads a reply to ACL LIST, whose lines are "user NAME RULES".</summary>
internal static class AclList
{
    /// <returns>The rules by the name of their user; empty if the reply is an error.</returns>
    public static Dictionary<string, string> Parse(RespValue reply)
    {
        var users = new Dictionary<string, string>();
        foreach (var line in reply.Items)
        {
            if (line.Text.Split(' ', 3) is ["user", var name, var rules])
                users[name] = rules;
        }

        return users;
    }
}
