namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>A connection to a member of a cluster, which a change of the member's role may require to close.</summary>
/// <param name="Line">The line of CLIENT LIST.</param>
public sealed record ClusterClient(string Line)
{
    /// <summary>XREAD is missing, because a pause of writes doesn't keep it from blocking again.</summary>
    private static readonly string[] s_blockingWrites =
        ["blpop", "brpop", "blmove", "blmpop", "brpoplpush", "bzpopmin", "bzpopmax", "bzmpop", "xreadgroup"];

    /// <summary>The client's ID.</summary>
    public string Id => Field("id");

    /// <summary>Whether Redis would answer this client with the error UNBLOCKED when it becomes a replica.</summary>
    public bool WaitsForElement => Field("flags").Contains('b') && s_blockingWrites.Contains(Field("cmd"));

    /// <summary>
    /// Whether this client would refuse to write to a promoted replica for up to a minute. StackExchange.Redis 2 only
    /// asks for the role at that interval, and when it connects. Its refresh only covers the configured addresses,
    /// which usually means the Service.
    /// </summary>
    public bool RemembersRole => IsStackExchange2 && Field("sub") == "0";

    private bool IsStackExchange2 => Field("name").Contains("SE.Redis-v2.", StringComparison.Ordinal)
        || (Field("lib-name").StartsWith("SE.Redis", StringComparison.Ordinal) && Field("lib-ver") is ['2', '.', ..]);

    private string Field(string name) =>
        Line.Split(' ').FirstOrDefault(field => field.StartsWith($"{name}=", StringComparison.Ordinal))
            ?[(name.Length + 1)..] ?? "";
}
