using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/take-over.md for a Sentinel set.</summary>
public sealed class SentinelChartTests(ITestOutputHelper output) : ChartLab(output)
{
    /// <summary>The copy of so many keys lasts longer than a failover takes to begin.</summary>
    private const int KeysOfALongCopy = 500_000;

    [LabFact]
    public async Task SentinelSet_UnderClientsThatAskSentinels_IsTakenOver()
    {
        await Old.SentinelAsync();
        await Keys.FillAsync(Charts.Selector, KeyCount);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"r-redis:26379,serviceName=mymaster,password={Charts.Password}");

        Write("sentinel, replicasPerShard: 1", "r-redis");
        (await Project.RunAsync("preview")).Failed("RI8009", "set masterName to mymaster");
        Write("sentinel, replicasPerShard: 1, masterName: mymaster", "r-redis");
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }

    [LabFact]
    public async Task SourceFailsOverDuringTheCopy_AndRestartsAfterTheSwitch_OneSideIsWritable()
    {
        await Old.SentinelAsync();
        await Keys.FillAsync(Charts.Selector, KeysOfALongCopy);
        var before = await Keys.DigestAsync(Charts.Selector);
        Write("standalone", "r-redis", ", allowClientChanges: true");

        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(
                async () => run.HasExited || await RecordAsync() != "", CliProject.Limit, () => run.Text);
            await Old.CliAsync("r-redis-node-0", "-p 26379 SENTINEL FAILOVER mymaster");
            (await run.EndAsync(CliProject.Limit)).Succeeded().Says("The copy starts again");
        }

        await Project.DeletePodsAsync("r-redis-node-2");
        await Project.KubectlAsync("wait", "pod/r-redis-node-2", "--for=create");
        await Project.KubectlAsync(
            "wait", "pod/r-redis-node-2", "--for=jsonpath={.status.conditions[0].reason}=SchedulingGated");
        // The shell may end with its container.
        await Record.ExceptionAsync(() => Old.CliAsync("r-redis-node-0", "SHUTDOWN NOSAVE"));
        await Project.KubectlAsync(
            "wait", "pod/r-redis-node-0", "--for=jsonpath={.status.containerStatuses[0].restartCount}=1");
        await Project.KubectlAsync("wait", "pod/r-redis-node-0", "--for=condition=Ready");
        Assert.Equal("OK", await Old.CliAsync("r-redis-node-0", "SET k:0 old"));
        (await UpAsync()).Says("RI8018");

        Assert.StartsWith("NOREPLICAS", await Old.CliAsync("r-redis-node-0", "SET k:0 old"));
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }
}
