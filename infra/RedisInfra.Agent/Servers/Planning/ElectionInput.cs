using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>What the agent of a replica has learned since its last step.</summary>
/// <param name="Replica">The server's last answer.</param>
/// <param name="Now">The time of this step.</param>
public sealed record ElectionInput(ReplicaState Replica, DateTimeOffset Now)
{
    /// <summary>A new answer of the master's agent; null without one.</summary>
    public MasterAnswer? Answer { get; init; }

    /// <summary>What others have just said about the master; null if nobody was asked.</summary>
    public Testimony? Testimony { get; init; }

    /// <summary>Whether the replica follows a member that doesn't have the keys of its shard.</summary>
    public bool HasWrongMaster { get; init; }
}

/// <summary>What a replica says about its replication.</summary>
/// <param name="SeenAt">When it said that.</param>
public sealed record ReplicaState(string ReplicationId, long Offset, DateTimeOffset SeenAt)
{
    /// <summary>The address of its master.</summary>
    public string Upstream { get; init; } = "";

    /// <summary>Whether Redis regards the link as up, which it does for a minute after a cut.</summary>
    public bool IsConnected { get; init; }

    /// <inheritdoc cref="ReplicaLink.IsCurrent" path="/summary"/>
    public bool IsCurrent { get; init; }

    /// <inheritdoc cref="ReplicaLink.WasNeverUp"/>
    public bool WasNeverUp { get; init; }

    /// <summary>When it last read from its master, or else when the link closed.</summary>
    public DateTimeOffset ReadAt { get; init; }

    /// <summary>Reads the section replication of INFO.</summary>
    public static ReplicaState From(InfoText info, int pingSeconds, DateTimeOffset now)
    {
        var isConnected = info.Text("master_link_status") == "up";
        var silence = info.Number(isConnected ? "master_last_io_seconds_ago" : "master_link_down_since_seconds");
        return new(info.Text("master_replid"), info.Number("master_repl_offset"), now)
        {
            Upstream = info.Text("master_host"),
            IsConnected = isConnected,
            IsCurrent = ReplicaLink.IsCurrent(info, pingSeconds),
            WasNeverUp = ReplicaLink.WasNeverUp(info),
            ReadAt = now.AddSeconds(-Math.Max(0, silence)),
        };
    }
}

/// <summary>An answer of the master's agent.</summary>
/// <param name="AskedAt">When the question was sent.</param>
public sealed record MasterAnswer(MasterOffsets Offsets, DateTimeOffset AskedAt);

/// <summary>What the other masters of a cluster, or the Sentinels of a set, know about a replica's master.</summary>
/// <param name="AskedAt">When the questions were sent.</param>
/// <param name="Silence">The time since any of them has heard the master; null if none ever has.</param>
/// <param name="HasQuorum">Whether as many of them have answered as an election needs.</param>
public sealed record Testimony(DateTimeOffset AskedAt, TimeSpan? Silence, bool HasQuorum);
