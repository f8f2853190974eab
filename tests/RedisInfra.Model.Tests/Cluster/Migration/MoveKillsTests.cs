using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Tests.Cluster.Rebalancing;

namespace RedisInfra.Model.Tests.Cluster.Migration;

public sealed class MoveKillsTests
{
    [Theory]
    [InlineData("a-0", 0, "a-0")]
    [InlineData("a-0", 1, null)]
    [InlineData("a-1", 0, null)]
    public void See_SecondRestart_StopsTheMoveIfAMasterMadeNoProgress(string name, int slots, string? killed)
    {
        var (kills, cluster) = (new MoveKills(), StandingCluster.Even(3, replicas: 1));

        Assert.Null(kills.See(Started("first"), 0));
        Assert.Null(kills.See(Started("second"), 0));
        Assert.Equal(killed, kills.See(Started("third"), slots));

        ObservedCluster Started(string run) => new(
        [
            .. cluster.Observe(cluster.Request()).Live
                .Select(view => view.Member.Name == name ? view with { RunId = run } : view),
        ]);
    }
}
