using static Kubernetes.Tests.Changes.Servers;

namespace Kubernetes.Tests.Changes;

/// <summary>A change after which the data or the pods wouldn't fit is refused, and the servers go on serving.</summary>
public sealed class DataCheckTests : ProjectFixture
{
    private static readonly string[] s_deployments = ["alone", "set", "shards", "pool"];

    [LabFact]
    public async Task Up_DataOrPodsWouldNotFit_IsRefusedInEveryTopology()
    {
        Declare();
        (await Project.UpAsync()).Succeeded();
        // Either member of the set may be the master.
        foreach (var pod in (string[])["alone-0", "set-0", "set-1", "shards-0-0", "pool-a-0"])
            await Project.FillAsync(pod);
        var starts = await Project.PodStartsAsync();

        // Pulumi stops at the first refusal, so each deployment needs its own up.
        foreach (var deployment in s_deployments)
        {
            await UpRefusesWhatTheDataWouldNotFitAsync(deployment);
            Assert.Equal(starts, await Project.PodStartsAsync());
        }

        await PreviewRefusesWhatKubernetesWouldNotFitAsync();

        Declare();
        (await Project.RunAsync("up", "--yes")).Succeeded();
        Assert.Equal(starts, await Project.PodStartsAsync());

        await StatusReportsAFullServerAsync();
    }

    private async Task UpRefusesWhatTheDataWouldNotFitAsync(string deployment)
    {
        Declare(new Change(deployment)
        {
            ServerLines = "maxMemoryPercent: 10",
            DeploymentLines = $"{OldImage}\npod: {{ priorityClass: no-such-class }}",
        });

        (await Project.UpAsync()).Failed(
            "RI4803 ", $"\"{deployment}\"", "keys in 3", "it would refuse writes", "RI4807 ",
            "new image has Redis 7.0", "RI4810 ", "no PriorityClass with name no-such-class");
    }

    private async Task PreviewRefusesWhatKubernetesWouldNotFitAsync()
    {
        await Project.KubectlAsync("create", "quota", "small", "--hard", "limits.memory=1Gi");
        await Project.KubectlAsync("wait", "quota/small", "--for", "jsonpath={.status.used}");
        Declare(new Change("set") { Memory = "9000Gi", DeploymentLines = "engine: valkey" });

        (await Project.RunAsync("preview")).Refused(
            "RI4807 ", "Valkey 9.1", "RI4811 ", "allows 1Gi", "RI4812 ", "the largest node has");

        await Project.KubectlAsync("delete", "quota", "small");
    }

    private async Task StatusReportsAFullServerAsync()
    {
        await Project.RedisAsync("alone-0", "CONFIG SET maxmemory 25mb");

        (await Project.RunAsync("status")).ExitedWith(1, "RI6064 alone-0", "refuses writes");
    }

    /// <summary>Declares all deployments as they were at first, except for the one that is changed.</summary>
    private void Declare(Change? change = null) => Project.WriteDeployments(
        s_deployments.Select(name => (name, Lines(name == change?.Deployment ? change : new Change(name)))));

    private static string Lines(Change change)
    {
        var servers = $$"""
            storage: { claims: { size: 200Mi } }
            resources: { cpu: 10m, memory: {{change.Memory}} }
            {{change.ServerLines}}
            """;
        return $"{change.DeploymentLines}\n" + change.Deployment switch
        {
            "alone" => $"topology: standalone\n{servers}",
            "shards" => $"topology: cluster\nreplicasPerShard: 0\n{servers}",
            "pool" => $"topology: twemproxy\npools:\n  a:\n    shards: 1\n    {servers.Replace("\n", "\n    ")}",
            _ => $$"""
                topology: sentinel
                replicasPerShard: 1
                proxy: none
                sentinelResources: { cpu: 10m, memory: 48Mi }
                {{servers}}
                """,
        };
    }

    private sealed record Change(string Deployment)
    {
        public string Memory { get; init; } = "256Mi";

        /// <summary>More keys of the servers. In twemproxy, they belong to the pool.</summary>
        public string ServerLines { get; init; } = "";

        public string DeploymentLines { get; init; } = "";
    }
}
