using RedisInfra.Cli.Connect;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Cli.Tests.Connect;

public class PodRoleTests
{
    [Theory]
    [InlineData("slave,master,not ready", "1")]
    [InlineData("master,master,slave", null)]
    [InlineData("slave,not ready", null)]
    [InlineData("not ready,proxy,proxy", "1")]
    public void First_WithoutACluster_IsTheOnlyMasterOrAnyProxy(string roles, string? pod) =>
        Assert.Equal(pod, PodRole.First([.. roles.Split(',').Select((role, index) => new PodRole($"{index}", role))]));

    [Theory]
    [InlineData("BUSY Redis is busy", "0")]
    [InlineData("slave,BUSY Valkey is busy,not ready", "1")]
    [InlineData("BUSY Redis is busy,BUSY Redis is busy", null)]
    [InlineData("master,master,BUSY Redis is busy", null)]
    [InlineData("slave,not ready", null)]
    public void OnlyBusy_ScriptBlocksAServer_IsThatServerUnlessThereIsAChoice(string roles, string? pod)
    {
        var pods = roles.Split(',').Select((role, index) => new PodRole($"{index}", role));

        Assert.Equal(pod, PodRole.OnlyBusy([.. pods]));
    }

    [Theory]
    [InlineData("not ready", "connect --pod")]
    [InlineData("q-0 refuses the user redisinfra-admin: ERR max number of clients reached", "raise maxclients")]
    public void DescribeNoChoice_ForEachReason_AdvisesWhatHelps(string role, string advice) =>
        Assert.Contains(advice, PodRole.DescribeNoChoice("q", [new("q-0", role)]).Remedy);

    [Fact]
    public void Owner_OfTwoThatClaimASlot_HasTheLaterEpoch()
    {
        PodRole[] pods = [Master("new", 0, ""), Master("former", 1, " 0-9"), Master("elected", 2, " 0-9")];

        Assert.Equal("elected", PodRole.Owner(pods, 9));
        Assert.Null(PodRole.Owner(pods, 10));
    }

    private static PodRole Master(string pod, int epoch, string slots) => new(
        pod, "master",
        ClusterNodesText.ParseLine($"{new string('a', 40)} :6379@16379 myself,master - 0 0 {epoch} connected{slots}"));
}
