using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides when the master of a Redis Cluster refuses writes, because a replica that lacks them may be elected. Two
/// things rule that out: all replicas acknowledge the writes, or most masters hear this master. Pure.
/// </summary>
/// <param name="WatchedSince">A new agent can't know the last proof, and must not fence after one lost message.</param>
public sealed record ClusterFence(DateTimeOffset WatchedSince)
{
    /// <summary>Replicas acknowledge once a second, and Redis counts whole seconds.</summary>
    private const int OverdueSeconds = 2;

    /// <summary>The time of the latest proof; null without one.</summary>
    private DateTimeOffset? ProvenAt { get; init; }

    /// <summary>Whether the masters have failed to confirm this master since that proof.</summary>
    private bool IsDoubted { get; init; }

    /// <summary>The number of replicas that acknowledge the writes of a master.</summary>
    public static int CountAcknowledging(InfoText master) =>
        master.Replicas.Count(replica => replica.Text("state") == "online" && replica.Number("lag") < OverdueSeconds);

    /// <summary>The state after it was certain at this time that no replica can be elected unnoticed.</summary>
    public ClusterFence WithProof(DateTimeOffset time) =>
        time < ProvenAt ? this : this with { ProvenAt = time, IsDoubted = false };

    /// <summary>The state after the other masters were asked.</summary>
    public ClusterFence After(Witnesses witnesses)
    {
        if (witnesses.ConfirmMaster)
            return WithProof(witnesses.AskedAt);
        return witnesses.AskedAt < ProvenAt ? this : this with { IsDoubted = true };
    }

    /// <summary>The next step.</summary>
    public FenceStep Next(DateTimeOffset now)
    {
        var isOverdue = now - (ProvenAt ?? WatchedSince) >= WriteFence.MinSilence;
        if (IsDoubted)
            return isOverdue ? FenceStep.Close : FenceStep.Keep;
        return ProvenAt is null || isOverdue ? FenceStep.Keep : FenceStep.Open;
    }
}
