namespace Lab.Tests.Placement;

/// <summary>The agents only act after minutes of calm, so this test waits beside others, in no journey.</summary>
public sealed class MasterSpreadTests : ProjectFixture
{
    [LabFact]
    public async Task Agents_AnEvictionCrowdsTheMasters_SpreadThemWithoutUp()
    {
        Project.FaultTolerance = null;
        Project.Write();
        (await Project.UpAsync()).Succeeded();
        var servers = new LiveServers(Project, CliProject.Deployment);
        await using var writers = new NodeWriters(await WriteTarget.ClusterAsync(Project, CliProject.Deployment));
        await writers.GoOnAsync(Poll.Healing);
        var master = (await servers.MastersAsync())[0];

        await Project.EvictAsync((await Project.PodsAsync()).Single(pod => pod.Name == master.Name));
        await servers.WaitUntilReplicaAsync(master.Name);
        Assert.Equal(2, (await servers.MastersAsync()).Nodes().Length);

        await Poll.UntilAsync(
            async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(2));
                return (await servers.MastersAsync()).Nodes().Length == 3;
            },
            TimeSpan.FromMinutes(9), () => "a master on each node");
        await Project.WaitUntilOkAsync();
        await writers.GoOnAsync(Poll.Healing);
        Assert.Empty(await writers.FindLostAsync());
    }
}
