using System.Text.Json.Nodes;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;

namespace Kubernetes.Tests.Events;

/// <summary>The cluster keeps its history on PVCs. The Sentinel set loses a member's history with the pod.</summary>
public sealed class EventsTests : ProjectFixture
{
    private const string Name = CliProject.Deployment;

    [LabTheory]
    [InlineData("cluster", SmallDeployment.Claims)]
    [InlineData("sentinel", "storage: { ephemeral: {} }")]
    public async Task Events_MasterIsKilledAndItsPodReplaced_TellWhenWhyAndWhoWasPromoted(
        string topology, string storage)
    {
        Project.SpreadsMasters = false;
        // Without persistence, the killed master has lost its data, so a replica is always promoted.
        Project.WriteDeployment(Name, $$"""
            topology: {{topology}}
            {{SmallDeployment.Small}}
            {{storage}}
            persistence: { appendOnly: off, snapshots: false }
            """);
        (await Project.UpAsync()).Succeeded();
        var servers = new LiveServers(Project, Name);
        var master = (await servers.MastersAsync())[0];
        await WriteAKeyAsync(servers, master);

        var killedAt = Timeline.Now;
        PodFaults.KillProcess(await Project.UidAsync(master.Name));
        var promoted = await WaitForSuccessorAsync(servers, master);
        await Project.WaitForLogAsync(master.Name, "the server is a replica of");
        await ShowEventsAsync("the container redis was killed", "Found 1 failover, 0 switchovers");
        var metrics = await Project.KubectlAsync("get", "--raw",
            $"/api/v1/namespaces/{Project.Namespace}/pods/{promoted.Name}:{PodLayout.ProbePort}/proxy/metrics");
        Assert.Contains($"\n{AgentMetrics.Failovers} 1\n", metrics);
        var replacedAt = Timeline.Now;
        await Project.ReplacePodsAsync(master.Name);

        var output = (await Project.RunAsync("events", Name, "--all", "--json")).Succeeded().Output;
        var events = JsonNode.Parse(output[output.IndexOf('{')..])!["events"]!.AsArray();
        var failover = Assert.Single(events, entry => (string?)entry!["kind"] == "failover")!;
        Assert.InRange((DateTimeOffset)failover["time"]!, killedAt, replacedAt);
        Assert.Equal(
            $"{promoted.Name} replaced {master.Name} as the master, because {PromotionCauses.ServerEnded}",
            (string?)failover["reason"]);
        var oldest = events.First(entry => (string?)entry!["pod"] == master.Name)!;
        Assert.Equal(storage == SmallDeployment.Claims, (DateTimeOffset)oldest["time"]! < killedAt);
        Assert.DoesNotContain(await Project.SecretAsync($"{Name}-auth", "password"), output);

        await Project.ReplacePodsAsync(promoted.Name);
        await ShowEventsAsync($"replaced {promoted.Name} as the master, because {PromotionCauses.PodStops}");
    }

    /// <summary>Only a replica with data replaces its master at once. The key belongs to the first shard.</summary>
    private static async Task WriteAKeyAsync(LiveServers servers, NodePod master)
    {
        Assert.Equal("OK", await servers.AskAsync(master, "SET", "b", "value"));
        foreach (var member in (await servers.PodsAsync()).Where(pod => pod.Shard == master.Shard))
        {
            await Poll.UntilAsync(
                async () => (await servers.AskAsync(member, "INFO", "keyspace")).Contains("db0:"), Poll.Healing,
                () => $"the key on {member.Name}");
        }
    }

    private static async Task<NodePod> WaitForSuccessorAsync(LiveServers servers, NodePod master)
    {
        NodePod? successor = null;
        await Poll.UntilAsync(
            async () =>
            {
                var masters = await servers.MastersAsync();
                successor = masters.FirstOrDefault(pod => pod.Shard == master.Shard && pod.Name != master.Name);
                return successor is not null;
            },
            TimeSpan.FromMinutes(1), () => $"a successor of {master.Name}");
        return successor!;
    }

    private async Task ShowEventsAsync(params string[] expected) =>
        Timeline.Print((await Project.RunAsync("events", "--since", "12h")).Succeeded().Says(expected).Output);
}
