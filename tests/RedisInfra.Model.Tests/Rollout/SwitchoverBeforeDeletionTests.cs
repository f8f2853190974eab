using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Rollout;

public sealed class SwitchoverBeforeDeletionTests
{
    private const string WithReplica = "role:master\nslave0:port=6379";
    private const string WithoutReplica = "role:master";

    [Theory]
    [InlineData(WithReplica, "slave", "ok", true)]
    [InlineData(WithoutReplica, "slave", "ok", true)]
    [InlineData(WithReplica, "slave,fail", "ok", true)]
    [InlineData(WithoutReplica, "slave,fail", "ok", false)]
    [InlineData(WithReplica, "slave,nofailover", "ok", false)]
    [InlineData(WithReplica, "slave,nofailover", "ok", true, true)]
    [InlineData(WithoutReplica, "slave,noaddr", "ok", false)]
    [InlineData(WithReplica, "slave", "fail", false)]
    public void NeedsSwitchover_MasterOfAShard_OnlyIfAReplicaMayBePromoted(
        string info, string replicaFlags, string clusterState, bool expected, bool needsCopy = false)
    {
        var nodes = $"{1:x40} :1@2 myself,master - 0 0 1 connected 0-99\n"
            + $"{2:x40} :1@2 {replicaFlags} {1:x40} 0 0 1 connected";
        var report = Report(info) with { ClusterNodes = nodes, ClusterInfo = $"cluster_state:{clusterState}" };

        Assert.Equal(expected, PodDeletion.NeedsSwitchover(ReadyPod(report), needsCopy));
    }

    [Fact]
    public void NeedsSwitchover_MasterOfASentinelSet_UnlessItIsBrokenOrAlone()
    {
        var master = ReadyPod(Report(WithoutReplica) with { IsInSentinelSet = true });

        Assert.True(PodDeletion.NeedsSwitchover(master, needsCopy: false));
        Assert.False(PodDeletion.NeedsSwitchover(master with { IsReady = false }, needsCopy: false));
        Assert.False(PodDeletion.NeedsSwitchover(master with { IsOnlyMember = true }, needsCopy: false));
    }

    [Fact]
    public void NeedsSwitchover_SingleServerThatABackupCopies_IsFalse() =>
        Assert.False(PodDeletion.NeedsSwitchover(ReadyPod(Report(WithReplica)), needsCopy: true));

    private static ServerReport Report(string info) => new(info, ClusterNodes: "", SavesSnapshots: true, Databases: 1);

    private static PodData ReadyPod(ServerReport report) =>
        new("cache-0", IsEphemeral: false, WasReady: true, ServerData.From(report)) { IsReady = true };
}
