using RedisInfra.Model.Zookeeper.Members;

namespace RedisInfra.Model.Tests.Zookeeper.Members;

public sealed class JoinPlannerTests
{
    private const string Leaderless = "This ZooKeeper instance is not currently serving requests\n";
    private const string First = "server.1=zk-0:2888:3888:participant;0.0.0.0:2181\n";
    private const string Third = "server.3=zk-2:2888:3888:participant;0.0.0.0:2181\n";

    private static readonly JoinTurn s_first = new(1, "zk-0") { Waited = TimeSpan.FromMinutes(1) };

    [Fact]
    public void Next_FirstServerOfANewEnsemble_StartsItWithTheOnlyVote() =>
        Assert.True(JoinPlanner.Next(s_first) is { Starts: true, Servers: First, VotesEmpty: true });

    [Fact]
    public void Next_EmptyServerThatMayHaveLostItsDisk_Waits() => Assert.All(
        [
            s_first with { IsFounded = true }, s_first with { Id = 2 }, s_first with { Answers = [Leaderless] },
            s_first with { Waited = TimeSpan.Zero }, s_first with { Id = 2, Servers = First },
        ],
        turn => Assert.False(JoinPlanner.Next(turn).Starts));

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "server.2=host:2888:3888:observer;0.0.0.0:2181\n")]
    public void Next_OthersHaveALeader_JoinsTheNewestListWithoutVotingEmpty(int id, string added)
    {
        var decision = JoinPlanner.Next(new(id, "host")
        {
            Answers = [$"membership: \n{First}version=f", Leaderless, $"membership: \n{First}{Third}version=10"],
        });

        Assert.Equal((true, First + Third + added, false), (decision.Starts, decision.Servers, decision.VotesEmpty));
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(false, true, false)]
    [InlineData(true, false, false)]
    public void Next_OwnList_IsKept_AndOnlyAnUnfinishedFoundingVotesEmpty(bool isFounded, bool hasData, bool votesEmpty)
    {
        var decision = JoinPlanner.Next(s_first with { Servers = First, IsFounded = isFounded, HasData = hasData });

        Assert.Equal((true, null, votesEmpty), (decision.Starts, decision.Servers, decision.VotesEmpty));
    }

    [Theory]
    [InlineData("secureClientPort=2182\n", true)]
    [InlineData("secureClientPort=-1\n", false)]
    [InlineData(Leaderless, false)]
    public void Next_AnotherServerRuns_UsesTlsOnlyIfThatAcceptsIt(string answer, bool usesTls) =>
        Assert.Equal(usesTls, JoinPlanner.Next(s_first with { Servers = First, Answers = [answer] }).MayUseTls);
}
