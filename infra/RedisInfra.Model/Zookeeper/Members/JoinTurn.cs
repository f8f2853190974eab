namespace RedisInfra.Model.Zookeeper.Members;

/// <summary>What the agent of a ZooKeeper server knows while its server waits for the start.</summary>
/// <param name="Id">The server's id, from 1.</param>
/// <param name="Host">Its host name.</param>
public sealed record JoinTurn(int Id, string Host)
{
    /// <summary>The answers to <c>conf</c> of the other servers that run.</summary>
    public IReadOnlyList<string> Answers { get; init; } = [];

    /// <summary>For how long it has waited.</summary>
    public TimeSpan Waited { get; init; }

    /// <summary>The list of servers on its volume; "" if there is none.</summary>
    public string Servers { get; init; } = "";

    /// <summary>Whether its volumes have a snapshot or a log.</summary>
    public bool HasData { get; init; }

    /// <summary>Whether the ensemble has ever been formed.</summary>
    public bool IsFounded { get; init; }
}
