namespace Kubernetes.Tests.Placement;

/// <summary>The agents only act after minutes of calm, so this test waits beside others, in no journey.</summary>
public sealed class MasterSpreadTests : ProjectFixture
{
    [LabFact]
    [Trait("Category", "Soak")]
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
        var successor = await servers.WaitForSuccessorAsync(master, Poll.Healing);
        await servers.WaitUntilReplicaAsync(master.Name);
        await Project.WaitUntilWholeAsync();
        (await Project.RunAsync("status")).ExitedWith(3, "RI4985", successor.Node);

        await Project.WaitUntilOkAsync();
        Assert.Equal(3, (await servers.MastersAsync()).Nodes().Length);
        await writers.GoOnAsync(Poll.Healing);
        Assert.Empty(await writers.FindLostAsync());
    }
}
