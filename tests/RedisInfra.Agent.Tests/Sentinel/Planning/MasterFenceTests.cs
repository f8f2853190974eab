using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Tests.Sentinel.Planning;

/// <summary>The fence of a Sentinel set's master, and the elections that must agree with it.</summary>
public sealed class MasterFenceTests
{
    private static readonly Term s_term = new(7, "m0", "a");

    private static readonly MemberReport s_replica = new("m1", MemberPhase.Running, s_term)
    {
        ReplicationId = "a",
        Upstream = "m0",
        Contents = Contents.Keys,
        HasJoined = true,
        IsPromotable = true,
    };

    private static readonly MemberReport s_master = s_replica with { Host = "m0", IsMaster = true, Upstream = null };

    [Theory]
    [InlineData(4, FenceStep.Keep)]
    [InlineData(5, FenceStep.Close)]
    public void Next_WhenOnlyAgentsAnswer_ClosesAfterDownAfter(int seconds, FenceStep step)
    {
        var set = Set(s_master, s_replica, s_replica with { Host = "m2" }) with { Contacts = ["s0", "s1"] };

        Assert.Equal(step, MasterFence.Next(s_master, set, TimeSpan.FromSeconds(seconds)));
    }

    [Theory]
    [InlineData("m0", false, FenceStep.Open)]
    [InlineData("m0", true, FenceStep.Keep)]
    [InlineData("m1", false, FenceStep.Keep)]
    public void Next_OpensOnlyIfNoOtherMasterIsNamedOrPromoted(string named, bool isPromoting, FenceStep step)
    {
        var other = Sentinel("s2") with { Term = new(8, named), IsPromoting = isPromoting };
        var set = Set(s_master) with { Sentinels = [Sentinel("s0"), Sentinel("s1"), other] };

        Assert.Equal(step, MasterFence.Next(s_master with { InSync = ["m1", "m2"] }, set, TimeSpan.Zero));
    }

    [Theory]
    [InlineData("m1 m2", false, FenceStep.Keep)]
    [InlineData("m1 m2", true, FenceStep.Close)]
    [InlineData("", false, FenceStep.Close)]
    public void Next_WhileThePodStops_ClosesAfterAFailure_AndNeverOpens(string inSync, bool hasFailed, FenceStep step)
    {
        var replicas = inSync.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var master = s_master with { IsLeaving = true, InSync = replicas };
        var set = Set(master) with { Sentinels = [Sentinel("s0"), Sentinel("s1")] };

        Assert.Equal(step, MasterFence.Next(master, set, TimeSpan.Zero, hasFailed));
    }

    [Theory]
    [InlineData("", false, 4.0)]
    [InlineData("", true, null)]
    [InlineData("m1", true, 4.0)]
    [InlineData("m1 m2", true, 2.0)]
    public void ProofAge_IsThatOfAllReplicas_OrOfMostSentinels(string replicas, bool wasInterrupted, double? seconds)
    {
        var master = s_master with { InSync = replicas.Split(' ', StringSplitOptions.RemoveEmptyEntries) };
        var set = Set(master) with { Witnesses = [Heard("s0", 0), Heard("s1", 3_000), Heard("s2", 9_000)] };

        Assert.Equal(seconds, MasterFence.ProofAge(master, set)?.TotalSeconds);

        Witness Heard(string host, int silenceMs) => new(
            host, Sentinel(host) with { SilenceMs = silenceMs, WasInterrupted = wasInterrupted },
            TimeSpan.FromSeconds(1));
    }

    [Theory]
    [InlineData("s0", MemberStep.Wait)]
    [InlineData("s0 s1", MemberStep.Campaign)]
    public void MostMembers_ElectOnlyWithMostSentinelPods(string contacts, MemberStep step)
    {
        var set = Set(s_replica, s_replica with { Host = "m2" }) with { Contacts = contacts.Split(' ') };

        Assert.Equal(step, StepAfter(3_600, s_replica, set));
    }

    [Theory]
    [InlineData(3, MemberStep.Wait)]
    [InlineData(4, MemberStep.Campaign)]
    public void SingleReplica_AfterASplitVote_PromotesItself(int seconds, MemberStep step)
    {
        var voting = Sentinel("s0") with { IsMasterDown = true, IsPromoting = true };
        var set = Set(s_replica) with { Sentinels = [voting, Sentinel("s1") with { IsMasterDown = true }] };

        Assert.Equal(step, StepAfter(seconds, s_replica, set));
    }

    [Theory]
    [InlineData(60, MemberStep.Campaign)]
    [InlineData(600, MemberStep.Wait)]
    public void SingleReplica_WhileNoSentinelVotes_PromotesItselfOnlyWithRecentData(int downFor, MemberStep step)
    {
        var replica = s_replica with { LinkDownSeconds = downFor };
        var set = Set(replica) with
        {
            Sentinels = [Sentinel("s0") with { IsMasterDown = true }, Sentinel("s1") with { IsMasterDown = true }],
        };

        Assert.Equal(step, StepAfter(4, replica, set));
    }

    [Theory]
    [InlineData(Contents.Keys, MemberStep.Campaign)]
    [InlineData(Contents.Nothing, MemberStep.Wait)]
    public void RestartedSurvivor_IsElectedOnlyWithKeys(Contents contents, MemberStep step)
    {
        var survivor = s_replica with { HasJoined = false, Contents = contents };
        var set = Set(survivor);
        set = set with { Roster = set.Roster.WithLost(["m0", "m2"], DateTimeOffset.UnixEpoch) };

        var input = new MemberInput(survivor, set, 6379, MemberDecision.Hold(""), TimeSpan.Zero, default);
        Assert.Equal(step, MemberPlanner.Next(input).Step);
    }

    [Fact]
    public void FindDeparted_HasAReplicaFromItsLastReportUntilItReturns()
    {
        var declined = s_replica with { IsLeaving = true, IsPromotable = false };

        Assert.Empty(Set(s_master, declined with { IsPromotable = true }).FindDeparted([]));
        Assert.Equal(["m1"], Set(s_master, declined).FindDeparted([]));
        Assert.Equal(["m1"], Set(s_master).FindDeparted(["m1"]));
        Assert.Empty((Set(s_master) with { Contacts = ["m1"] }).FindDeparted(["m1"]));
    }

    [Fact]
    public void Roster_CountsALostPodAgainWhenItAnswers()
    {
        var set = Set(s_master, s_replica);

        var roster = set.Roster.WithLost(["m1", "m2"], DateTimeOffset.UnixEpoch).After(set);

        Assert.Equal(["m2"], roster.Lost);
        Assert.Same(roster, roster.After(set));
    }

    [Theory]
    [InlineData("0", "10", "98", null)]
    [InlineData("98", "0", null, "10")]
    [InlineData("99", "4711", null, null)]
    public void ChangesToCutOff_KeepTheFenceOfATakeover(string replicas, string lag, string? toReplicas, string? toLag)
    {
        var changes = WriteFence.ChangesToCutOff(
            new Dictionary<string, string> { [WriteFence.ReplicasSetting] = replicas, [WriteFence.LagSetting] = lag });

        Assert.Equal(toReplicas, changes.GetValueOrDefault(WriteFence.ReplicasSetting));
        Assert.Equal(toLag, changes.GetValueOrDefault(WriteFence.LagSetting));
    }

    private static SentinelReport Sentinel(string host) => new(new(host, 26379, host), new(7, "m0"));

    private static SentinelObservation Set(params MemberReport[] members) =>
        new(["m0", "m1", "m2"], ["s0", "s1", "s2"], members, []);

    private static MemberStep StepAfter(int seconds, MemberReport self, SentinelObservation set)
    {
        var input = new MemberInput(self, set, 6379, MemberDecision.Hold(""), TimeSpan.Zero, DateTimeOffset.UnixEpoch);
        var later = input with { Last = MemberPlanner.Next(input), Since = TimeSpan.FromSeconds(seconds) };
        return MemberPlanner.Next(later).Step;
    }
}
