using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Tests.Sentinel.Planning;

/// <summary>The reason of a member that waits is the advice that <c>status</c> shows for its pod.</summary>
public sealed class AbsentMemberTests
{
    [Theory]
    [InlineData(Contents.Nothing, "bring it back.*Only if the node or its disk is gone for good, see ")]
    [InlineData(Contents.Keys, "Bring the unreachable pods or their network back. Only if their machines are off")]
    public void Election_AllOtherPodsAreAway_FirstAdvisesToBringThemBack(Contents contents, string advice)
    {
        var self = new MemberReport("m1", MemberPhase.Running, new Term(1, "m0", "a"))
        {
            Upstream = "m0",
            IsLinkStale = true,
            HasJoined = true,
            Contents = contents,
        };
        var set = new SentinelObservation(["m0", "m1", "m2"], ["s0", "s1", "s2"], [self], []);

        var decision = MasterElection.Next(new(self, set, 6379, MemberDecision.Hold(""), TimeSpan.Zero, default));

        Assert.Matches(advice, decision.Reason);
    }
}
