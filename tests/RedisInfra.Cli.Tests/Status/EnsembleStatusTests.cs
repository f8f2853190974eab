using RedisInfra.Cli.Common;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Cli.Tests.Status;

public class EnsembleStatusTests
{
    private static readonly EnsembleSpec s_record = new("zk", [new(1, "zk-0.n"), new(2, "zk-1.n"), new(3, "zk-2.n")]);

    [Fact]
    public void Of_AllServe_IsOk()
    {
        var status = EnsembleStatusReader.BuildStatus(s_record, Votes(3), Answers("follower", "leader", "follower"));

        Assert.True(status.Ok, string.Join('\n', status.Findings));
        Assert.Equal((3, "100000007"), (status.Votes, status.Version));
        Assert.Equal(
            new EnsembleServerRow("zk-1", "leader", true, 0, 2, 5, 2048, "3.8.0", "ok"), status.Servers[1]);
    }

    [Theory]
    [InlineData("0x20000000a", "0x200000007", 3)]
    // From before the election: it has all but the changes since.
    [InlineData("0x200000002", "0x1000000ff", 2)]
    [InlineData("0x200000000", "0x1000000ff", 0)]
    public void Of_AFollowerIsBehind_TellsByHowManyChanges(string leader, string follower, int lag)
    {
        var answers = Answers("leader", "follower", "follower");
        answers[1] = answers[1].Replace("0x200000004", leader);
        answers[2] = answers[2].Replace("0x200000004", follower);

        Assert.Equal(lag, EnsembleStatusReader.BuildStatus(s_record, Votes(3), answers).Servers[1].LagChanges);
    }

    [Fact]
    public void Show_NotAsDeclared_SaysWhoAndWhat()
    {
        var answers = Answers("leader", "observer", "follower");
        answers[3] = "This ZooKeeper instance is not currently serving requests\n";
        answers[4] = "";
        var now = Votes(1).With(new ZookeeperServer(3, "zk-2.n")).With(new ZookeeperServer(4, "zk-3.n"));
        var status = EnsembleStatusReader.BuildStatus(s_record, now, answers);
        var output = new StringWriter();

        StatusView.Show(Terminal.Plain(output), new StackStatus([], [], [], [], [status]));

        Assert.False(status.Ok);
        Assert.Equal(
            ["ok", "has no vote", "has no leader, so it doesn't serve", "doesn't answer"],
            status.Servers.Select(server => server.State));
        Assert.Contains("zk: not ok, 3 of 4 servers vote, configuration 100000007", output.ToString());
        Assert.Contains(
            "  zk differs from the stack's state until server 4 (zk-3) leaves, server 2 (zk-1) joins. Run up again",
            output.ToString());
    }

    [Fact]
    public void Of_NobodyAnswers_IsNotOk()
    {
        var status = EnsembleStatusReader.BuildStatus(
            s_record, null, new Dictionary<int, string> { [1] = "", [2] = "", [3] = "" });

        Assert.False(status.Ok);
        Assert.Equal("no server of zk reports who votes", Assert.Single(status.Findings));
        Assert.Equal(
            new EnsembleServerRow("zk-0", "", null, null, null, null, null, "", "doesn't answer"), status.Servers[0]);
    }

    private static ZookeeperConfiguration Votes(int servers) => new(
        0x100000007, [.. s_record.Servers.Take(servers)]);

    private static Dictionary<int, string> Answers(params string[] roles) => roles
        .Select((role, index) => (Id: index + 1, Answer: $"""
            Zookeeper version: 3.8.0-5a02a05eddb59aee6ac762f7ea82e92a68eb9c0f, built on 2022-02-25 08:49 UTC

            Latency min/avg/max: 0/0.5/12
            Outstanding: 2
            Zxid: 0x200000004
            Mode: {role}
            Node count: 5
            zk_version	3.8.0
            zk_approximate_data_size	2048

            """))
        .ToDictionary(one => one.Id, one => one.Answer);
}
