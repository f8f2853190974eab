using RedisInfra.Agent.Zookeeper.Planning;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Tests.Zookeeper.Planning;

public sealed class JoinPlannerTests
{
    private const string Leaderless = "This ZooKeeper instance is not currently serving requests\n";
    private const string LeaderOfEpochTwo = "Zxid: 0x200000007\nMode: leader\n";

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Next_AllDeclaredServersAreEmpty_TheFirstStartsWithTheOnlyVote(int declared)
    {
        var decision = Next([.. Enumerable.Range(1, declared).Select(Empty)], id: 1);

        Assert.True(decision is { Starts: true, VotesEmpty: true });
        Assert.Equal(List(1), decision.Servers);
    }

    [Fact]
    public void Next_EmptyServerThatMayHaveLostItsDisk_Waits()
    {
        var input = new JoinInput(Empty(1), "zk-1", DeclaredServerCount: 3) { Peers = [Empty(2), Empty(3)] };
        JoinInput[] turns =
        [
            input with { Peers = [] },
            input with { Peers = [Empty(2)] },
            input with { Peers = [Empty(2), Empty(2)] },
            input with { Peers = [Empty(2), Kept(3, size: 3, version: 5)] },
            input with { Peers = [], OwnState = Empty(1) with { Servers = List(1) } },
            input with { FormedSize = 3 },
            input with { OwnState = Empty(2), Peers = [Empty(1), Empty(3)] },
        ];

        Assert.All(turns, waiting => Assert.False(JoinPlanner.Next(waiting).Starts));
    }

    [Fact]
    public void Next_AfterADestroy_ServersWithDataStart_WhenAllHaveAnswered()
    {
        SavedState[] servers = [Empty(1), Kept(2, size: 3, version: 5), Kept(3, size: 3, version: 5)];

        Assert.Equal([2, 3], Starting(servers));
        Assert.False(JoinPlanner.Next(new(servers[1], "zk-2", DeclaredServerCount: 3) { Peers = [servers[2]] }).Starts);
    }

    [Theory]
    [InlineData(9, new[] { 1 })]
    [InlineData(2, new int[0])]
    public void Next_AfterADestroy_TwoListsNeverBothStart(int versionOfFirst, int[] starting) => Assert.Equal(
        starting,
        Starting([Kept(1, size: 1, versionOfFirst), Kept(2, size: 3, version: 5), Kept(3, size: 3, version: 5)]));

    [Fact]
    public void Next_AfterADestroy_AVoterThatMissedOneChange_StartsWithTheOthers() => Assert.Equal(
        [1, 2, 3],
        Starting([Kept(1, size: 3, version: 5), Kept(2, size: 2, version: 4), Kept(3, size: 3, version: 5)]));

    [Theory]
    [InlineData(3, 3, true)]
    [InlineData(3, 1, false)]
    [InlineData(1, 3, false)]
    public void Next_NobodyAnswers_OnlyAVoterOfTheFormedEnsembleStarts(int listed, int formed, bool starts)
    {
        var input =
            new JoinInput(Kept(id: listed, listed, version: 5), "zk", DeclaredServerCount: 3) { FormedSize = formed };

        Assert.Equal(starts, JoinPlanner.Next(input).Starts);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Next_RunningEnsembleDoesNotListIt_JoinsWithoutAVoteAndWithoutItsOldData(bool hasFiles)
    {
        var decision = JoinPlanner.Next(Running(hasFiles ? Kept(4, size: 5, version: 5) : Empty(4)));

        Assert.True(decision is { Starts: true, VotesEmpty: false });
        Assert.Equal($"{List(3)}server.4=host:2888:3888:observer;0.0.0.0:2181\n", decision.Servers);
        Assert.Equal(hasFiles, decision.SetsDataAside);
    }

    [Fact]
    public void Next_ServerIsNotDeclared_DoesNotJoinTheRunningEnsemble() =>
        Assert.False(JoinPlanner.Next(Running(Empty(6))).Starts);

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(3, false)]
    public void Next_RunningEnsembleListsIt_KeepsItsDataAndGetsThatList(int ownSize, bool getsList)
    {
        var decision = JoinPlanner.Next(Running(Kept(1, ownSize, version: 5)));

        Assert.True(decision is { Starts: true, VotesEmpty: false, SetsDataAside: false });
        Assert.Equal(getsList ? List(3) : null, decision.Servers);
    }

    [Theory]
    [InlineData(1, 0x11, 2)]
    [InlineData(1, 0x10, 3)]
    [InlineData(4, 0x11, 2)]
    public void Next_FilesNewerThanTheRunningEnsemble_WaitsAlsoDuringItsElections(int id, int version, int epoch)
    {
        var input = Running(Kept(id, size: 5, version) with { Epoch = epoch });
        var election = input with { Configurations = [Leaderless], Statuses = [Leaderless], WasAhead = true };

        Assert.True(JoinPlanner.Next(input) is { Starts: false, IsAhead: true });
        Assert.True(JoinPlanner.Next(election) is { Starts: false, IsAhead: true });
    }

    [Theory]
    [InlineData("secureClientPort=2182\n", true)]
    [InlineData("secureClientPort=-1\n", false)]
    [InlineData(Leaderless, false)]
    public void Next_AnotherServerRuns_UsesTlsOnlyIfThatAcceptsIt(string answer, bool usesTls)
    {
        var input =
            new JoinInput(Kept(1, size: 3, version: 5), "zk-1", DeclaredServerCount: 3) { Configurations = [answer] };

        Assert.Equal(usesTls, JoinPlanner.Next(input).MayUseTls);
    }

    private static SavedState Empty(int id) => new(id);

    private static SavedState Kept(int id, int size, long version) => new(id, true, List(size), version, Epoch: 2);

    private static string List(int size) => string.Concat(
        Enumerable.Range(1, size).Select(id => $"server.{id}=zk-{id}:2888:3888:participant;0.0.0.0:2181\n"));

    private static JoinInput Running(SavedState own) => new(own, "host", DeclaredServerCount: 5)
    {
        Configurations = [$"membership: \n{List(2)}version=f", Leaderless, $"membership: \n{List(3)}version=10"],
        Statuses = ["Zxid: 0x100000009\nMode: follower\n", Leaderless, LeaderOfEpochTwo],
        FormedSize = 3,
    };

    private static JoinDecision Next(SavedState[] servers, int id) => JoinPlanner.Next(
        new(servers[id - 1], $"zk-{id}", servers.Length) { Peers = [.. servers.Where(server => server.Id != id)] });

    private static int[] Starting(SavedState[] servers) =>
        [.. servers.Select(server => server.Id).Where(id => Next(servers, id).Starts)];
}
