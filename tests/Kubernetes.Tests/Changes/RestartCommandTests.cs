using RedisInfra.Agent.Events.Planning;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Changes;

/// <summary><c>redisinfra restart</c> and <c>redisinfra switchover</c>.</summary>
public sealed class RestartCommandTests(ITestOutputHelper output) : ProjectFixture
{
    private const string Small = "resources: { cpu: 10m, memory: 128Mi }";
    private const string InMemory = "storage: { ephemeral: {} }, persistence: { appendOnly: off, snapshots: false }";

    [LabFact]
    public async Task Restart_EachTopology_ReplacesTheServersAndKeepsTheKeys()
    {
        Project.WriteAll();
        (await Project.UpAsync()).Succeeded();
        await Project.WriteKeysAsync();
        var before = await Project.PodsAsync("statefulset.kubernetes.io/pod-name");

        (await RunAsync("switchover", "set")).Succeeded().Says("is the master now");
        (await Project.RunAsync("status")).Succeeded();
        foreach (var name in AllTopologies.Names)
            (await RunAsync("restart", name)).Succeeded();

        var after = await Project.PodsAsync();
        Assert.Empty(before.IntersectBy(after.Select(pod => pod.Uid), pod => pod.Uid));
        await Project.HasKeysAsync();
    }

    [LabFact]
    public async Task Restart_DataOnlyInMemory_LosesNoWriteOrRefuses()
    {
        Project.WriteDeployments($$"""
            orders: { topology: cluster, networkPolicy: false, {{Small}}, {{InMemory}} }
            cache: { topology: standalone, {{Small}}, {{InMemory}} }
            single: { topology: standalone, workload: deployment, networkPolicy: false, {{Small}} }
            """);
        (await Project.UpAsync()).Succeeded();
        await using var applications = await Applications.InsideAsync(Project, "orders", "single");
        await applications.GoOnAsync();
        await Project.RedisAsync("cache-0", "SET key kept");

        (await RunAsync("restart", "cache")).Refused("RI4671", "Restarting the pod could lose keys");
        (await RunAsync("restart", "single")).Succeeded().Says("no other pod serves");
        (await RunAsync("restart", "orders")).Succeeded().Says("Restarted 6 of 6 pods");
        (await Project.RunAsync("events", "orders", "--json")).Says(PromotionCauses.Requested);

        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        Assert.Contains("kept", await Project.RedisAsync("cache-0", "GET key"));

        // The next pod wouldn't have the settings with which the data was written.
        await Project.RedisAsync("orders-0-0", "CONFIG SET maxmemory 100mb");
        (await RunAsync("restart", "orders", "orders-0-0")).Refused("RI4675", "RI4645");
    }

    private async Task<CliResult> RunAsync(string verb, params string[] arguments)
    {
        var result = await Project.RunAsync(verb, [.. arguments, "--yes"]);
        output.WriteLine(result.Output);
        return result;
    }
}
