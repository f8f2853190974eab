using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Tests.Sentinel.Planning;

/// <summary>What the agent's SetSimulationTests can't reach, or only rarely.</summary>
public sealed class SentinelSetPlannerTests
{
    private const int Port = 6379;
    private static readonly Term s_first = new(1, "m0", "a"), s_second = new(2, "m1", "b");
    private static readonly SentinelReport s_sentinel = new(new("s0", 26379, "id0"), new(2, "m1"));

    private static readonly MemberReport s_master = new("m1", MemberPhase.Running, s_second)
    {
        IsMaster = true,
        ReplicationId = "b",
        PreviousId = "a",
        PreviousOffset = 10,
        Replicas = [],
    };

    [Theory]
    [InlineData("s9", true, true, SentinelStep.Reset)]
    [InlineData("s9", true, false, SentinelStep.Stay)]
    [InlineData("s9", false, true, SentinelStep.Stay)]
    [InlineData("s1", true, true, SentinelStep.Stay)]
    public void Sentinel_ForgetsOnlyAnUndeclaredOneThatIsDown_WhileTheMasterAnswers(
        string other, bool isDown, bool hasMaster, SentinelStep step)
    {
        var set = Set(s_sentinel, hasMaster ? [s_master] : []);
        Assert.Equal(step, SentinelPlanner.Next(s_sentinel, [(new(other, 26379, "id1"), isDown)], set).Step);
    }

    [Theory]
    [InlineData(true, SentinelStep.Reset)]
    [InlineData(false, SentinelStep.Stay)]
    public void Sentinel_ThatTakesItsMasterForAReplica_IsResetOnlyIfThatIsOutdated(bool isMaster, SentinelStep step)
    {
        var sentinel = s_sentinel with { HasSeenReplica = true };
        var set = Set(sentinel, s_master with { IsMaster = isMaster });

        Assert.Equal(step, SentinelPlanner.Next(sentinel, [], set).Step);
    }

    [Theory]
    [InlineData("10.96.0.7", true, SentinelStep.Reset)]
    [InlineData("10.96.0.7", false, SentinelStep.Stay)]
    [InlineData("m1", true, SentinelStep.Stay)]
    public void Sentinel_ThatKnowsItsMasterAtAForeignAddress_IsResetWhileTheMasterAnswers(
        string host, bool isMaster, SentinelStep step)
    {
        var set = Set(s_sentinel, s_master with { IsMaster = isMaster });

        Assert.Equal(step, SentinelPlanner.Next(s_sentinel, [], set, falseReplica: host).Step);
    }

    [Fact]
    public void TermHistory_OfAnOldSnapshot_IsTheTermInWhichItWasSaved()
    {
        var history = new TermHistory([]).With(s_first).With(s_second);
        Assert.Equal(
            [s_first, s_second, s_second], [history.TermOf("a"), history.TermOf("other"), history.TermOf(null)]);
        Assert.Equal(Term.None, new TermHistory([]).TermOf("a"));
    }

    [Theory]
    [InlineData("a", 10, MemberStep.Follow)]
    [InlineData("b", 20, MemberStep.Follow)]
    [InlineData("a", 11, MemberStep.Wait)]
    [InlineData("other", 0, MemberStep.Wait)]
    public void Member_FollowsAMasterWithoutKeys_OnlyIfThatHasHadItsData(string id, long offset, MemberStep step)
    {
        var self = Replica("m0", s_first) with { ReplicationId = id, Offset = offset };
        Assert.Equal(step, StepAfterWaiting(self, Set(s_sentinel, self, s_master), 0));
    }

    [Theory]
    [InlineData(0, MemberStep.Wait)]
    [InlineData(15, MemberStep.Join)]
    public void Member_WhileASentinelTakesTheMasterForAReplica_JoinsLater(int seconds, MemberStep step)
    {
        var self = Replica("m0", s_second) with { Upstream = "m1", UpstreamPort = Port, IsLinkUp = true };
        var set = Set(s_sentinel with { HasSeenReplica = true }, self, s_master);
        Assert.Equal(step, StepAfterWaiting(self, set, seconds));
    }

    [Theory]
    [InlineData(true, MemberStep.Campaign)]
    [InlineData(false, MemberStep.Wait)]
    public void MostMembers_ReplaceAMasterThatIsAway_UnlessAllHaveRestarted(bool hasJoined, MemberStep step)
    {
        var self = Replica("m0", s_second);
        var set = Set(s_sentinel with { IsMasterDown = true }, self, self with { Host = "m2", HasJoined = hasJoined });
        Assert.Equal(step, StepAfterWaiting(self, set with { Contacts = ["s1"] }, 3_600));
    }

    [Fact]
    public void FirstElection_WhileADeclaredMemberIsAway_Waits_EvenForAFormerMasterWithKeys()
    {
        var former = Replica("m1", s_second) with { IsFromAof = true };
        var empty = new MemberReport("m2", MemberPhase.Running, Term.None);
        var set = Set(s_sentinel, former, empty) with { Sentinels = [] };

        Assert.Equal(MemberStep.Wait, StepAfterWaiting(former, set, 3_600));
    }

    [Theory]
    [InlineData(Contents.Keys, MemberStep.Wait)]
    [InlineData(Contents.Nothing, MemberStep.Follow)]
    public void Member_WithALaterTermOfAnotherSet_DoesNotDeposeTheMaster(Contents contents, MemberStep step)
    {
        var master = s_master with { HasJoined = true, Contents = Contents.Keys };
        var joining = Replica("m2", new(9, "m2", "x")) with { PastTerms = [9, 1], Contents = contents };
        var set = Set(s_sentinel, master, joining) with { Sentinels = [s_sentinel, s_sentinel] };

        Assert.Equal(MemberStep.Stay, StepAfterWaiting(master, set, 3_600));
        Assert.Equal(step, StepAfterWaiting(joining, set, 3_600));
        Assert.Equal(s_second.Number, SentinelPlanner.ToMonitor(set).Number);
    }

    [Fact]
    public void Member_WithALaterTermOfAnotherSet_IsNotElectedWhenTheMasterEnds()
    {
        var ended = s_master with { Phase = MemberPhase.Stopped, InSync = ["m0"] };
        var replica = Replica("m0", s_second) with { HasJoined = true };
        var joining = Replica("m2", new(9, "m2", "x")) with { PastTerms = [9] };
        var set = Set(s_sentinel, replica, ended, joining) with { Sentinels = [s_sentinel, s_sentinel] };

        Assert.Equal(MemberStep.Promote, StepAfterWaiting(replica, set, 0));
        Assert.Equal(MemberStep.Wait, StepAfterWaiting(joining, set, 3_600));
    }

    [Fact]
    public void Member_WhoseLaterTermContinuesThatOfTheMaster_DeposesIt()
    {
        var master = s_master with { HasJoined = true };
        var successor = Replica("m2", new(9, "m2", "x")) with { PastTerms = [9, s_second.Number] };
        var set = Set(s_sentinel, master, successor) with { Sentinels = [s_sentinel, s_sentinel] };

        Assert.Equal(MemberStep.Detach, StepAfterWaiting(master, set, 0));
    }

    [Theory]
    [InlineData(true, true, MemberStep.Decline)]
    [InlineData(true, false, MemberStep.Stay)]
    [InlineData(false, false, MemberStep.Join)]
    public void Member_ThatLeaves_IsPromotableWhileNoOtherReplicaHasItsLink(
        bool isPromotable, bool isOtherLinked, MemberStep step)
    {
        var master = s_master with { HasJoined = true, Contents = Contents.Keys };
        var replica = Replica("m0", s_second) with
        {
            Upstream = "m1",
            UpstreamPort = Port,
            HasJoined = true,
            IsPromotable = true,
        };
        var leaving = replica with { IsLeaving = true, IsLinkUp = true, IsPromotable = isPromotable };
        var set = Set(s_sentinel, leaving, master, replica with { Host = "m2", IsLinkUp = isOtherLinked });

        Assert.Equal(step, StepAfterWaiting(leaving, set, 10));
    }

    [Fact]
    public void Member_ThatLeavesWithTheOnlyCopyOfAWrite_IsPromotedFirst()
    {
        var behind = Replica("m2", s_second) with { HasJoined = true, IsPromotable = true, Offset = 9 };
        var leaving = behind with { Host = "m0", IsLeaving = true, Offset = 10 };
        var emptyFormerMaster = new MemberReport("m1", MemberPhase.Running, Term.None) { ReplicationId = "x" };
        var set = Set(s_sentinel, leaving, emptyFormerMaster, behind);

        Assert.Equal(MemberStep.Promote, StepAfterWaiting(leaving, set, 0));
    }

    [Theory]
    [InlineData("nothing", MemberStep.RecordTerm)]
    [InlineData("the old master is busy", MemberStep.Wait)]
    [InlineData("a replica has its link", MemberStep.Wait)]
    [InlineData("a replica is ahead", MemberStep.Wait)]
    [InlineData("a replica is a master too", MemberStep.Wait)]
    [InlineData("a Sentinel misses the old master", MemberStep.Wait)]
    [InlineData("a Sentinel promotes", MemberStep.Wait)]
    [InlineData("it has no keys", MemberStep.Wait)]
    public void Successor_WhoseOldMasterHasLeft_BeginsItsTermAtOnceUnlessInDoubt(string doubt, MemberStep step)
    {
        var self = Replica("m0", s_second) with
        {
            IsMaster = true,
            HasJoined = true,
            ReplicationId = "c",
            PreviousOffset = 10,
            Contents = doubt == "it has no keys" ? Contents.Nothing : Contents.Keys,
        };
        var oldMaster = s_master with
        {
            Phase = doubt == "the old master is busy" ? MemberPhase.Unreachable : MemberPhase.Stopped,
        };
        var replica = Replica("m2", s_second) with
        {
            IsLinkUp = doubt == "a replica has its link",
            Offset = doubt == "a replica is ahead" ? 11 : 10,
            IsMaster = doubt == "a replica is a master too",
        };
        var sentinel = s_sentinel with
        {
            IsMasterDown = doubt == "a Sentinel misses the old master",
            IsPromoting = doubt == "a Sentinel promotes",
        };
        var set = Set(s_sentinel, self, oldMaster, replica) with { Sentinels = [s_sentinel, sentinel] };

        Assert.Equal(step, StepAfterWaiting(self, set, 0));
    }

    /// <summary>The Sentinels have elected m1 while m2, whose term they never knew, was cut off.</summary>
    [Theory]
    [InlineData(Contents.Keys, "m1")]
    [InlineData(Contents.Nothing, "m2")]
    public void Election_AfterASwitchoverThatNoSentinelKnew_WinsIfItHasKeys(Contents contents, string winner)
    {
        var elected = s_master with { Term = s_first, HasJoined = true, Contents = contents };
        var switchover = new Term(9, "m2", "x") { CompleteSince = s_first.Number };
        var successor = Replica("m2", switchover) with { IsMaster = true, HasJoined = true, Replicas = [] };
        var set = Set(s_sentinel, elected, successor) with { Sentinels = [s_sentinel, s_sentinel] };

        Assert.Equal(winner, SentinelPlanner.ToMonitor(set).Master);
        Assert.Equal(MemberStep.Detach, StepAfterWaiting(winner == "m1" ? successor : elected, set, 5));
        Assert.True(set.NextTerm(winner, DateTimeOffset.UnixEpoch).IsAfter(switchover));
    }

    private static MemberReport Replica(string host, Term term) =>
        new(host, MemberPhase.Running, term) { Contents = Contents.Keys, ReplicationId = term.ReplicationId };

    private static SentinelObservation Set(SentinelReport sentinel, params MemberReport[] members) =>
        new(["m0", "m1", "m2"], ["s0", "s1", "s2"], members, [sentinel]);

    private static MemberStep StepAfterWaiting(MemberReport self, SentinelObservation set, int seconds)
    {
        var input = new MemberInput(self, set, Port, MemberDecision.Hold(""), TimeSpan.Zero, DateTimeOffset.UnixEpoch);
        var later = input with { Last = MemberPlanner.Next(input), Since = TimeSpan.FromSeconds(seconds) };
        return MemberPlanner.Next(later).Step;
    }
}
