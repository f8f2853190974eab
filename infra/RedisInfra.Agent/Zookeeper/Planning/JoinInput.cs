using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>What the agent of a ZooKeeper server knows while its server waits for the start.</summary>
/// <param name="OwnState">What the server's volumes hold.</param>
/// <param name="Host">The server's host name.</param>
/// <param name="DeclaredServerCount">The declared number of servers.</param>
public sealed record JoinInput(SavedState OwnState, string Host, int DeclaredServerCount)
{
    /// <summary>The answers to <c>conf</c> of the other servers that run.</summary>
    public IReadOnlyList<string> Configurations { get; init; } = [];

    /// <summary>The answers to <c>srvr</c> of the other servers that run.</summary>
    public IReadOnlyList<string> Statuses { get; init; } = [];

    /// <summary>What the agents of the other servers have answered about their volumes.</summary>
    public IReadOnlyList<SavedState> Peers { get; init; } = [];

    /// <summary>
    /// The number of servers when all of them were last ready; 0 if that hasn't happened since the deployment was
    /// created. Servers with a higher id have no vote yet.
    /// </summary>
    public int FormedSize { get; init; }

    /// <summary>The <see cref="JoinDecision.IsAhead"/> of the previous decision.</summary>
    public bool WasAhead { get; init; }

    /// <summary>How many sets of damaged files were set aside earlier, and are still on the server's volumes.</summary>
    public int DamagedCopies { get; init; }

    /// <summary>Whether the server's volumes have room for a new copy of the data beside the present files.</summary>
    public bool HasRoomForCopy { get; init; }
}
