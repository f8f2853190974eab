using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>Which clients of a cluster's member, as CLIENT LIST shows them, a change of its role makes fail.</summary>
public static class ClusterClients
{
    /// <summary>XREAD is missing, because a pause of writes doesn't keep it from blocking again.</summary>
    private static readonly string[] s_blockingWrites =
        ["blpop", "brpop", "blmove", "blmpop", "brpoplpush", "bzpopmin", "bzpopmax", "bzmpop", "xreadgroup"];

    /// <summary>Whether Redis would answer this client with the error UNBLOCKED when it becomes a replica.</summary>
    public static bool WaitsForElement(InfoText client) =>
        client.Text("flags").Contains('b') && s_blockingWrites.Contains(client.Text("cmd"));

    /// <summary>
    /// Whether this client would refuse to write to a promoted replica for up to a minute. StackExchange.Redis 2 only
    /// asks for the role at that interval, and when it connects. Its refresh only covers the configured addresses,
    /// which usually means the Service.
    /// </summary>
    public static bool RemembersRole(InfoText client) => IsStackExchange2(client) && client.Text("sub") == "0";

    private static bool IsStackExchange2(InfoText client)
    {
        var namesLibrary = client.Text("lib-name").StartsWith("SE.Redis", StringComparison.Ordinal);
        return client.Text("name").Contains("SE.Redis-v2.", StringComparison.Ordinal)
            || (namesLibrary && client.Text("lib-ver") is ['2', '.', ..]);
    }
}
