using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>All that a decision about a running member depends on.</summary>
/// <param name="Self">The member, as it was before the others were asked.</param>
/// <param name="Set">What the others have answered.</param>
/// <param name="Port">The port at which members replicate.</param>
/// <param name="Last">The previous decision.</param>
/// <param name="Since">
/// For how long the agent had been making that same decision when it began this observation. The time for slow answers
/// doesn't count, or a wait could end with a report from its beginning.
/// </param>
public sealed record MemberInput(
    MemberReport Self, SentinelObservation Set, int Port, MemberDecision Last, TimeSpan Since, DateTimeOffset Now)
{
    /// <summary>The time within which this member and the others have made their reports.</summary>
    public TimeSpan QueryTime { get; init; }

    /// <summary>The other members whose servers answer.</summary>
    public IEnumerable<MemberReport> Others => Set.RunningMembers.Where(member => member.Host != Self.Host);

    /// <summary>A new term with this member as the master.</summary>
    public Term NextTerm => Set.NextTerm(Self.Host, Now);

    /// <summary>How a replica's clock differs from this master's; null unless that is harmful.</summary>
    public ClockSkew? SkewOf(MemberReport replica) =>
        ClockSkew.Between(Self.ServerTimeUsec, replica.ServerTimeUsec, QueryTime);

    /// <summary>
    /// Decides to wait with this reason, and returns <paramref name="then"/> once the agent has waited for so many
    /// seconds.
    /// </summary>
    public MemberDecision After(int seconds, string reason, MemberDecision then)
    {
        var wait = MemberDecision.Hold(reason);
        var isWaitOver = Last == wait && Since.TotalSeconds >= seconds;

        // These two steps change nothing in the server, so they must be repeated without waiting again.
        var isRepeated = Last == then && then.Step is MemberStep.Campaign or MemberStep.Stop;
        return isWaitOver || isRepeated ? then : wait;
    }
}
