namespace Kubernetes.Tests.Agents;

/// <summary>An agent that can't start stops the update early, and one up rolls it back.</summary>
public sealed class AgentRolloutTests
{
    /// <summary>This image has no .NET runtime.</summary>
    private const string BrokenAgent = $"agent: {{ image: \"{Lab.OldRedisImage}\" }}";

    [LabFact]
    public async Task Up_AgentCantStart_StopsAtTheTestPodOrTheFirstReplica_AndRollsBack()
    {
        await using var project = await CliProject.CreateAsync();
        var cluster = new LiveCluster(project);
        (await project.UpAsync()).Succeeded();
        var before = await UidsAsync(project);
        var masters = await cluster.MastersAsync();

        project.Write(BrokenAgent);
        var consent = (await project.UpAsync()).Failed("RI4813 ").Consent;
        Assert.Equal(before, await UidsAsync(project));

        project.Write($"{BrokenAgent}\n      allowDataLoss: {consent}");
        (await project.UpAsync()).Failed("RI4670 ");
        project.Write();
        (await project.UpAsync()).Succeeded();

        await cluster.IsWholeAsync(Poll.Healing);
        Assert.Single((await UidsAsync(project)).Except(before));
        Assert.Equal(masters, await cluster.MastersAsync());
    }

    [LabFact]
    public async Task Up_SingleServerRunsButItsAgentIsDown_ReplacesThePodAndKeepsTheKeys()
    {
        await using var project = await CliProject.CreateAsync();
        Declare("128Mi");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("q-0", "SET key value");
        await project.KubectlAsync("set", "image", "pod/q-0", $"agent={Lab.OldRedisImage}");
        await project.KubectlAsync("wait", "pod/q-0", "--for=condition=Ready=false", "--timeout=3m");

        Declare("160Mi");
        (await project.UpAsync()).Succeeded();

        Assert.Equal("value", await project.RedisAsync("q-0", "GET key"));

        void Declare(string memory) => project.WriteDeployment("q", $$"""
            topology: standalone
            storage: { claims: { size: 100Mi } }
            resources: { cpu: 20m, memory: {{memory}} }
            """);
    }

    private static Task<string[]> UidsAsync(CliProject project) =>
        Task.WhenAll(LiveCluster.Pods.Select(project.UidAsync));
}
