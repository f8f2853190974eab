using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides for how long a replica that was cut off starts no election. Redis regards a master that has returned as
/// failed for up to twice the node timeout. A replica whose network heals in that time would be elected, and the master
/// would lose all writes since the cut. The delay only begins while the replica couldn't be elected anyway, so it
/// has no part in an ordinary failover. Times are in milliseconds since 1970, as in CLUSTER NODES. Pure.
/// </summary>
internal sealed record ElectionDelay
{
    /// <summary>Redis only flags a member after the node timeout, and its master may have failed by then.</summary>
    private const long PongTimeoutMs = 2_000;

    public static ElectionDelay None { get; } = new();

    public bool IsOn { get; private init; }

    private long RenewedAtMs { get; init; }

    /// <summary>Whether the replica has heard most masters again since the delay began.</summary>
    private bool HasHealed { get; init; }

    /// <summary>A delay that an earlier agent has begun, or that has another reason than a cut.</summary>
    public static ElectionDelay Resume(long nowMs) => new() { IsOn = true, RenewedAtMs = nowMs };

    /// <param name="known">What the member knows.</param>
    /// <param name="hasCurrentLink">Whether the member gets its master's writes.</param>
    /// <param name="hasRestarted">Whether the member hasn't had a link since its start.</param>
    public ElectionDelay Next(NodeTable known, bool hasCurrentLink, bool hasRestarted, TimeSpan nodeTimeout, long nowMs)
    {
        if (known.Find(known.Self?.Master) is not { HasSlots: true } master || (hasCurrentLink && !master.IsFailing))
            return None;

        // Redis only elects a restarted replica once it has a link, which is just when its master takes writes again.
        if (hasRestarted && master.IsFailing)
            return this with { IsOn = true, RenewedAtMs = nowMs };

        // A master that is only slow now and then must not renew the delay for ever.
        var nodeTimeoutMs = (long)nodeTimeout.TotalMilliseconds;
        var masters = known.Lines.Where(line => line.HasSlots).ToList();
        var heard = masters.Count(line => Answers(line, HasHealed ? nodeTimeoutMs : PongTimeoutMs));
        if (2 * heard <= masters.Count)
            return this with { IsOn = true, RenewedAtMs = nowMs };
        if (!IsOn)
            return this;

        var isCatchingUp = !hasCurrentLink && Answers(master, PongTimeoutMs);
        if (isCatchingUp)
            return this with { HasHealed = true, RenewedAtMs = nowMs };

        // Redis reconnects to a silent member within the node timeout. A master that stays flagged although this
        // replica copies it is cut off from the other masters, and must be replaced.
        var limitMs = hasCurrentLink ? 3 * nodeTimeoutMs : nodeTimeoutMs + PongTimeoutMs;
        return this with { HasHealed = true, IsOn = nowMs - RenewedAtMs <= limitMs };

        bool Answers(NodeRecord line, long timeoutMs) => line.PingSentMs == 0 || nowMs - line.PingSentMs < timeoutMs;
    }
}
