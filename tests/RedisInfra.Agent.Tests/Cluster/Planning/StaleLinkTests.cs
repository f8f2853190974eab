using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

public sealed class StaleLinkTests
{
    [Theory]
    [InlineData("up", 2, false)]
    [InlineData("up", 3, true)]
    [InlineData("down", 30, false)]
    public void IsOverdue_OnlyIfAnEstablishedLinkHasMissedAPing(string status, int seconds, bool expected)
    {
        var replica = InfoText.Parse($"master_link_status:{status}\nmaster_last_io_seconds_ago:{seconds}");

        Assert.Equal(expected, StaleLink.IsOverdue(replica, pingSeconds: 2));
    }

    [Theory]
    [InlineData("a", 1_100, true)]
    [InlineData("a", 1_000, false)]
    [InlineData("a", 1_501, false)]
    [InlineData("b", 1_100, false)]
    public void IsWorthClosing_OnlyIfAPartialSyncBringsWrites(string history, long offset, bool expected)
    {
        var replica = InfoText.Parse("master_replid:a\nslave_repl_offset:1000");
        var master = new NodeReport(Nodes: null) { ReplicationId = history, Offset = offset, BacklogBytes = 1_000 };

        Assert.Equal(expected, StaleLink.IsWorthClosing(replica, master));
    }
}
