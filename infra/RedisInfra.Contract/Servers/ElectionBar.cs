using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Servers;

/// <summary>The verdict that a replica must not be elected while its master is absent.</summary>
/// <param name="Reason">Why the replica is barred.</param>
/// <param name="ReplicationId">The replica's history. The verdict ends when the replica copies another one.</param>
/// <param name="HeardAt">When the replica last knew what its master had written.</param>
public sealed record ElectionBar(BarReason Reason, string ReplicationId, DateTimeOffset HeardAt) : IDocument
{
    /// <summary>The offset at which the verdict ends; null if that isn't known.</summary>
    public long? NeededOffset { get; init; }
}

/// <summary>The reason for an <see cref="ElectionBar"/>.</summary>
public enum BarReason
{
    /// <summary>The master's agent has reported writes that the replica lacks.</summary>
    Behind,

    /// <summary>The replica's data is from another history than the master's data.</summary>
    OtherHistory,

    /// <summary>The replica has copied a member without slots, and has none of its shard's keys.</summary>
    WrongMaster,

    /// <summary>Others have heard the master for longer than the replica has.</summary>
    MissedMaster,

    /// <summary>The replica hears neither its master, nor enough others who could say that it is gone.</summary>
    CutOff,
}

/// <summary>A master for which its shard waits, because no replica may be elected.</summary>
/// <param name="Pod">The master's pod.</param>
/// <param name="Reason">What the reporting replica lacks, as a clause.</param>
public sealed record AwaitedMaster(string Pod, string Reason);
