using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Keeps a replica from replacing a master that has returned. Redis regards such a master as failed for up to twice the
/// node timeout, and would elect its replica as soon as that replica may stand. Pure.
/// </summary>
/// <param name="Since">When the replica last couldn't be elected for another reason.</param>
internal sealed record ElectionDelay(DateTimeOffset Since)
{
    private const long PongTimeoutMs = 2_000;

    /// <summary>Whether a member answers the pings of the server that has listed it.</summary>
    public static bool Answers(NodeRecord member, DateTimeOffset now) =>
        member.PingSentMs == 0 || now.ToUnixTimeMilliseconds() - member.PingSentMs < PongTimeoutMs;

    /// <summary>The delay after a step; null if the replica may be elected.</summary>
    /// <param name="delay">The delay so far.</param>
    /// <param name="master">The replica's master, as the replica knows it.</param>
    /// <param name="mayStand">False if the replica is barred, or hasn't had a link since its start.</param>
    /// <param name="hasCurrentLink">Whether the replica gets its master's writes.</param>
    public static ElectionDelay? Next(
        ElectionDelay? delay, NodeRecord? master, bool mayStand, bool hasCurrentLink, TimeSpan nodeTimeout,
        DateTimeOffset now)
    {
        if (master is not { HasSlots: true, IsFailing: true })
            return null;
        if (!mayStand)
            return new(now);

        // A master that stays flagged although this replica hears it is cut off from the others, and must be replaced.
        var hasReturned = hasCurrentLink || Answers(master, now);
        return hasReturned && now - delay?.Since <= 3 * nodeTimeout ? delay : null;
    }
}
