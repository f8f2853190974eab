using RedisInfra.Agent.Zookeeper.Planning;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Tests.Zookeeper.Planning;

/// <summary>Server 1 has damaged files. The leader, if there is one, is in epoch 2.</summary>
public sealed class DamagePlannerTests
{
    private const string Damage = "a log can't be read";

    private static readonly FileDamage s_epochs = new(Damage, Epoch: 2);
    private static readonly FileDamage s_log = s_epochs with { LosesWrites = true };

    [Theory]
    [InlineData(3, new[] { 2, 3 }, true)]
    [InlineData(5, new[] { 3, 4, 5 }, true)]
    [InlineData(1, new int[0], false)]
    [InlineData(2, new[] { 2 }, false)]
    [InlineData(3, new int[0], false)]
    [InlineData(3, new[] { 2 }, false)]
    [InlineData(4, new[] { 2, 3 }, false)]
    [InlineData(5, new[] { 4, 5 }, false)]
    public void Next_Damaged_SetsItsFilesAsideOnlyIfAMajorityServes(int size, int[] serving, bool heals)
    {
        var decision = JoinPlanner.Next(Input(size, serving));

        Assert.Equal((heals, heals, Damage), (decision.Starts, decision.SetsDataAside, decision.Damage));
        Assert.Equal(heals ? SampleFiles.ServerList(size) : null, decision.Servers);
        Assert.False(decision.VotesEmpty);
    }

    [Fact]
    public void Next_LeaderMayHaveBeenReplacedOrIsNotConfirmed_Waits()
    {
        var input = Input(3, 2, 3);
        var (leader, follower) = (input.Peers[0], input.Peers[1]);
        JoinInput[] doubts =
        [
            input with { Statuses = ["Zxid: 0x200000007\nMode: follower\n"] },
            input with { Peers = [leader] },
            input with { Peers = [leader, leader] },
            input with { Peers = [leader, follower with { AcceptedEpoch = 3 }] },
            input with { Peers = [leader, follower with { Epoch = 1 }] },
            input with { Peers = [leader, follower with { HasData = false }] },
            input with { Peers = [leader, follower with { Damage = Damage }] },
            input with { Peers = [leader, follower with { Id = 4 }], Configurations = [Conf(2, 3), Conf(4, 3)] },
        ];

        Assert.All(doubts, doubt => Assert.True(JoinPlanner.Next(doubt) is { Starts: false, Damage: Damage }));
    }

    [Fact]
    public void Next_DiskIsFullOrKeepsDamagingFiles_WaitsAndOffersToDiscard()
    {
        var healing = Input(3, 2, 3);
        JoinInput[] inputs =
            [healing with { HasRoomForCopy = false }, healing with { DamagedCopies = DamagePlanner.MaxDamagedCopies }];

        Assert.All(inputs, input => Assert.False(JoinPlanner.Next(input).Starts));
        Assert.All(inputs, input => Assert.False(DamagePlanner.HealsByItself(input)));
        Assert.All(inputs, input => Assert.EndsWith("--discard zk-0", Refusal(input, s_log)));
    }

    [Fact]
    public void Next_DamagedFilesAreNewerThanTheRunningEnsemble_KeepsThem()
    {
        var input = Input(3, 2, 3);
        input = input with { OwnState = input.OwnState with { Epoch = 3 } };

        Assert.True(JoinPlanner.Next(input) is { Starts: false, IsAhead: true, Damage: not null });
        Assert.False(DamagePlanner.HealsByItself(input));
        Assert.Contains("servers-with-old-files", Refusal(input, s_log));
    }

    [Fact]
    public void Next_AcceptedEpochIsHigherThanTheLeaders_CountsAsDamageOnlyWhileThatLeaderServes()
    {
        var own = Intact(1, size: 3) with { AcceptedEpoch = 99 };

        Assert.True(JoinPlanner.Next(Input(3, 2, 3) with { OwnState = own }) is { Starts: true, SetsDataAside: true });
        Assert.False(JoinPlanner.Next(Input(3, 2) with { OwnState = own }).Starts);
        Assert.True(JoinPlanner.Next(Input(3) with { OwnState = own }) is { Starts: true, SetsDataAside: false });
    }

    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(3, 0, true)]
    [InlineData(3, 1, true)]
    [InlineData(3, 2, false)]
    [InlineData(5, 2, true)]
    [InlineData(5, 3, false)]
    public void RefuseRepair_AnyDamage_IsOnlyAllowedIfTheIntactServersAreNoMajority(
        int size, int intact, bool isAllowed)
    {
        var input = Input(size);
        var peers = input.Peers.Select((peer, index) => index < intact ? peer : peer with { Damage = Damage });
        input = input with { Peers = [.. peers] };

        Assert.Equal(isAllowed, Refusal(input, s_log) is null);
        Assert.Equal(isAllowed, Refusal(input, s_epochs) is null);
        Assert.Equal(!isAllowed, DamagePlanner.HealsByItself(input));
    }

    [Theory]
    [InlineData(100, false)]
    [InlineData(900, true)]
    [InlineData(901, true)]
    public void RefuseRepair_DamagedPeerHasLaterWrites_WaitsForThatPeer(long ownZxid, bool isAllowed)
    {
        var input = Input(3) with { Peers = [Damaged(2, zxid: 100), Damaged(3, zxid: 900)] };

        foreach (var damage in new[] { s_log, s_epochs })
        {
            var refusal = Refusal(input, damage with { LastZxid = ownZxid });
            Assert.Equal(isAllowed, refusal is null);
            Assert.True(refusal is null || refusal.Contains("server 3 have later writes", StringComparison.Ordinal));
        }

        static SavedState Damaged(int id, long zxid) =>
            Intact(id, size: 3) with { Damage = Damage, ReadableZxid = zxid };
    }

    [Fact]
    public void RefuseRepair_AnAgentDoesNotAnswer_AdvisesNoLoss()
    {
        var refusal = Refusal(Input(3) with { Peers = [Intact(2, size: 3)] }, s_epochs);

        Assert.EndsWith("No answer from the agent of server 3", refusal);
        Assert.DoesNotContain("--discard", refusal);
    }

    [Fact]
    public void RefuseRepair_NothingToRepairFrom_OffersToDiscard()
    {
        var twoDamaged = Input(3) with { Peers = [Intact(2, size: 3), Intact(3, size: 3) with { Damage = Damage }] };

        Assert.EndsWith("--discard zk-0", Refusal(Input(1), s_log with { LacksSnapshot = true }));
        Assert.EndsWith("--discard zk-0", Refusal(twoDamaged, s_epochs with { LacksServers = true }));
        Assert.Null(Refusal(Input(1), s_epochs with { LacksServers = true }));
    }

    [Fact]
    public void RefuseRepair_PeerKeepsFailingToLoad_OnlyAllowsARepairWithoutLoss()
    {
        var input = Input(3) with { Peers = [Intact(2, size: 3) with { FailedToLoad = true }, Intact(3, size: 3)] };

        Assert.False(DamagePlanner.HealsByItself(input, s_epochs));
        Assert.Null(Refusal(input, s_epochs));
        Assert.NotNull(Refusal(input, s_log));
    }

    private static string? Refusal(JoinInput input, FileDamage damage) =>
        DamagePlanner.RefuseRepair(input, damage, "zk-0");

    private static SavedState Intact(int id, int size) =>
        new(id, HasData: true, SampleFiles.ServerList(size), Version: 5, Epoch: 2) { AcceptedEpoch = 2 };

    private static string Conf(int id, int size) =>
        $"serverId={id}\nmembership: \n{SampleFiles.ServerList(size)}version=5";

    private static JoinInput Input(int size, params int[] serving) =>
        new(Intact(1, size) with { Damage = Damage }, "zk-0.zk", size)
        {
            Peers = [.. Enumerable.Range(2, size - 1).Select(id => Intact(id, size))],
            Configurations = [.. serving.Select(id => Conf(id, size))],
            Statuses = serving.Length > 0 ? ["Zxid: 0x200000007\nMode: leader\n"] : [],
            FormedSize = size,
            HasRoomForCopy = true,
        };
}
