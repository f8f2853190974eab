using RedisInfra.Agent.Servers.Planning;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public class SettingDriftTests
{
    private const string NoFailover = "cluster-replica-no-failover";
    private const string MinReplicas = "min-replicas-to-write";
    private const string Stopping = "{title} redisinfra:stopping";

    [Theory]
    [InlineData(NoFailover, "no", "yes", "", "", true)]
    [InlineData(NoFailover, "yes", "yes", "", "", false)]
    [InlineData(NoFailover, "no", "yes", "", Stopping, false)]
    [InlineData(NoFailover, "yes", "no", Stopping, "", false)]
    [InlineData(MinReplicas, "0", "1", "", "", true)]
    [InlineData(MinReplicas, "0", "99", "", "", false)]
    [InlineData(MinReplicas, "99", "0", "", "", false)]
    public void Drift_SettingOfAClusterMember_CountsUnlessItStopsOrIsFenced(
        string setting, string before, string now, string titleBefore, string titleNow, bool isDrift)
    {
        var changed = SetupWith(before, titleBefore).ChangedIn(SetupWith(now, titleNow));

        Assert.Equal(isDrift, changed.ContainsKey(setting));

        ServerSetup SetupWith(string value, string title) => new(
            new Dictionary<string, string>(),
            new Dictionary<string, string>
            {
                ["cluster-enabled"] = "yes",
                ["proc-title-template"] = title,
                [setting] = value,
            });
    }

    [Theory]
    [InlineData("bind", "* -::*", "", true)]
    [InlineData("bind", "* -::*", "127.0.0.1 ::1", true)]
    [InlineData("bind", "* -::*", "0.0.0.0", false)]
    [InlineData("bind-source-addr", "", "127.0.0.1", false)]
    [InlineData("port", "6379", "7000", true)]
    [InlineData("port", "0", "6379", false)]
    [InlineData("tls-port", "6380", "0", true)]
    public void Drift_NetworkSetting_SaysWhetherClientsAreRefused(
        string setting, string before, string now, bool closesClientPort)
    {
        var change = Assert.Single(SetupWith(before).Drift(SetupWith(now)));

        Assert.Equal(closesClientPort, change.ClosesClientPort);

        ServerSetup SetupWith(string value) =>
            new(new Dictionary<string, string>(), new Dictionary<string, string> { [setting] = value });
    }
}
