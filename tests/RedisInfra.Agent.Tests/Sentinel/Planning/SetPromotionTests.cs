using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Tests.Sentinel.Planning;

public sealed class SetPromotionTests
{
    [Theory]
    [InlineData(MemberPhase.Loading)]
    [InlineData(MemberPhase.Running)]
    public void Explain_EmptyOldMasterAlreadyFollows_StillNamesItsLoss(MemberPhase phase)
    {
        var self = new MemberReport("m1", MemberPhase.Running, new Term(1, "m0", "a")) { Contents = Contents.Keys };
        var empty = self with { Host = "m0", Upstream = "m1", Contents = Contents.Nothing };
        var election = new SentinelObservation(["m0", "m1"], [], [empty, self], []);
        var now = election with { Members = [empty with { Phase = phase, Contents = Contents.Keys }, self] };

        var change = SetPromotion.Explain(new(ServingRole.None, "m0"), self with { IsMaster = true }, now, election);

        Assert.EndsWith(PromotionCauses.DataLost, change?.Reason);
    }

    [Theory]
    [InlineData(MemberPhase.Stopped, MemberPhase.Running, PromotionCauses.ServerEnded)]
    [InlineData(MemberPhase.Unreachable, MemberPhase.Running, PromotionCauses.Unresponsive)]
    [InlineData(MemberPhase.Unreachable, MemberPhase.Stopped, PromotionCauses.Unresponsive)]
    public void Explain_OldMasterHasChangedSince_NamesWhatTheElectionSaw(
        MemberPhase phase, MemberPhase later, string cause)
    {
        var self = new MemberReport("m1", MemberPhase.Running, new Term(1, "m0", "a"));
        var former = self with { Host = "m0" };
        var election = new SentinelObservation(["m0", "m1"], [], [former with { Phase = phase }, self], []);
        var now = election with { Members = [former with { Phase = later }, self] };

        var change = SetPromotion.Explain(
            new(ServingRole.Replica, "m0"), self with { IsMaster = true }, now, election);

        Assert.EndsWith(cause, change?.Reason);
    }
}
