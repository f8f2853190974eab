using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Redis.Info;

/// <summary>
/// A harmful difference between the clocks of a replica and its master. A master replicates the time at which a key
/// expires, and a promoted replica compares that time with its own clock.
/// </summary>
/// <param name="Lead">How far the replica's clock is ahead; negative if it is behind.</param>
public sealed record ClockSkew(TimeSpan Lead)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    /// <summary>Compares the <see cref="InfoText.ServerTimeUsec"/> of two servers.</summary>
    /// <param name="window">The time from the first question to the last answer, which may explain the lead.</param>
    /// <returns>Null if the clocks may be close enough, or if a time is unknown.</returns>
    public static ClockSkew? Between(long masterUsec, long replicaUsec, TimeSpan window)
    {
        if (masterUsec == 0 || replicaUsec == 0)
            return null;
        var lead = TimeSpan.FromMicroseconds(replicaUsec - masterUsec);
        return lead.Duration() > s_limit + window ? new(lead) : null;
    }

    /// <summary>Why an agent doesn't promote this replica on request.</summary>
    public string Refusal(string replica) =>
        $"the clock of {replica} is {this}, so keys would expire at the wrong time. Synchronize the nodes' clocks";

    /// <summary>"2 min 5 s ahead of its master's".</summary>
    public override string ToString() =>
        $"{Amounts.Time(Lead.Duration())} {(Lead > TimeSpan.Zero ? "ahead of" : "behind")} its master's";
}
