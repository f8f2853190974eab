using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>redis-ha, whose servers announce the IPs of Services, and keep their settings on the volume.</summary>
public sealed class RedisHaChartTests(ITestOutputHelper output) : ChartLab(output, Chart.RedisHa)
{
    private const string Set =
        "sentinel; replicasPerShard: 1; masterName: mymaster; sentinelPassword: \"\"; allowWeakPasswords: true";

    [LabFact]
    public async Task Release_UnderLoadThroughHaproxy_IsLeft()
    {
        await InstallAsync();
        await StartClientsAsync();
        Assert.Matches(@"aliases: \W+shop-redis-ha-haproxy\W+\n", (await InspectAsync()).Output);

        // Through these Services, our Sentinels would see our master as a replica of itself.
        Write(Set);
        EditStackFile("shop-redis-ha-haproxy", "shop-redis-ha-announce-0, shop-redis-ha-announce-1");
        (await Project.RunAsync("preview")).Failed("RI8010", "shop-redis-ha-announce-0");

        // A Sentinel that reaches its own pod through a Service has the address of the node, which is no server.
        Write(Set);
        Assert.DoesNotContain("can't be asked", (await SwitchAsync()).Output);
        await DisturbAsync();
        await FinishAsync();
    }

    [LabFact]
    public async Task Rollback_AfterTheSwitch_RestoresTheRelease()
    {
        await InstallAsync();
        Write("standalone");
        await SwitchAndRollBackAsync();
    }
}
