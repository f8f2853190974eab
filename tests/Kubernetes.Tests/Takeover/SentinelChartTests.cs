using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>Bitnami's chart with Sentinel, whose containers ask the clients' Service for their master.</summary>
public sealed class SentinelChartTests(ITestOutputHelper output) : ChartLab(output, Chart.Sentinel)
{
    private const string Set = "sentinel; replicasPerShard: 1; masterName: mymaster";

    /// <summary>The copy of so many keys lasts longer than a failover takes to begin.</summary>
    private const int KeysOfALongCopy = 500_000;

    [LabFact]
    public async Task Release_UnderLoad_IsLeftForThreeNodes()
    {
        await InstallAsync();
        await StartClientsAsync();
        Project.FaultTolerance = null;
        Write("sentinel; replicasPerShard: 1");
        (await Project.RunAsync("preview")).Failed("RI8009", "set masterName to mymaster");

        Write(Set);
        await SwitchAsync();
        await DisturbAsync();
        await FinishAsync();

        Assert.Equal(Lab.Nodes, (await Project.NodePodsAsync()).Select(pod => pod.Node).Distinct().Order());
    }

    [LabFact]
    public async Task Rollback_AfterTheSwitch_RestoresTheRelease()
    {
        await InstallAsync();

        // With the name of the release, the chart's Service would select our pods.
        Write(Set, "rehearse: true");
        EditStackFile("orders:", $"{Chart.Release}:");
        (await Project.RunAsync("preview")).Failed("RI4613", "shop-redis", "Nothing was changed. Give");

        Write(Set);
        await SwitchAndRollBackAsync();
    }

    [LabFact]
    public async Task SourceFailsOverDuringTheCopy_AndIsCreatedAgainAfterTheSwitch_UpStopsIt()
    {
        await InstallAsync(KeysOfALongCopy);
        var sentinels = await Project.AddressAsync("shop-redis");
        Write("standalone", "allowClientChanges: true");

        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(
                async () => run.HasExited || await RecordAsync() != "", CliProject.Limit, () => run.Text);
            Assert.Equal("OK", await Old.AskAsync(sentinels, "SENTINEL FAILOVER mymaster", ChartServers.SentinelPort));
            (await run.EndAsync(CliProject.Limit)).Succeeded().Says("The copy starts again");
        }

        // Helm leaves the Service alone because of the conflict, but it still creates what is missing.
        await Project.KubectlAsync("delete", "statefulset/shop-redis-node", "--cascade=foreground");
        (await Helm.UpgradeAsync()).Failed("conflict");
        await Project.WaitUntilReadyAsync("shop-redis-node-0", "shop-redis-node-1");
        (await Project.RunAsync("status")).ExitedWith(1, "RI8031", "shop-redis-node");
        (await UpAsync()).Says("RI8018");

        await Old.AreStoppedAsync();
        await HasAllKeysAsync();
    }
}
