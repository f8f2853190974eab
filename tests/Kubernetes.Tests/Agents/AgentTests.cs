using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Agents;

/// <summary>Images with few programs, and what happens to agents.</summary>
public sealed class AgentTests
{
    private const string Name = CliProject.Deployment;
    private const string Pod = $"{Name}-0";
    private const int Keys = 200;

    [LabFact]
    [Trait("Category", "Default")]
    public async Task Server_WithoutAShell_ServesWhileItsAgentIsKilled_AndChangesWithItsKeys()
    {
        await using var project = await CliProject.CreateAsync();
        Write(project, "persistence: { appendOnly: off, snapshots: true }");
        (await project.UpAsync()).Succeeded();
        await using var client = await project.ConnectAsync(Name, 6379);
        await client.WriteAsync("key", Keys, Poll.Healing);

        Process.GetProcessById(PodFaults.FindProcess(await project.UidAsync(Pod), "dotnet")).Kill();
        await Poll.UntilAsync(
            async () =>
            {
                await using var another = await project.ConnectAsync(Name, 6379);
                Assert.Equal(Keys, await another.CountAsync("key", Keys));
                return await RestartsAsync(project) == (Agent: 1, Server: 0, IsReady: true);
            },
            Poll.Healing, () => "another agent beside the same server");

        Write(project, "persistence: { appendOnly: everysec, snapshots: false }\nconfig: { hz: \"20\" }");
        (await project.UpAsync()).Succeeded();

        await Poll.UntilAsync(
            async () => await client.CountAsync("key", Keys) == Keys, Poll.Healing, () => "every key");
        Assert.Contains("\"decision\":\"enable-log\"", await project.KubectlAsync("logs", Pod, "-c", "agent"));
    }

    [LabTheory]
    [InlineData("topology: sentinel\nreplicasPerShard: 1\nSMALL", 6379)]
    [InlineData("topology: twemproxy\npools:\n  main:\n    shards: 2\n    storage: { ephemeral: {} }", 22121)]
    public async Task Deployment_WithOnlyBusyBox_KeepsItsKeysWithNewOwnPasswords(string lines, int port)
    {
        const string Image = "docker.io/lab/servers:busybox";
        await using var project = await CliProject.CreateAsync();
        lines = lines.Replace("SMALL", "storage: { ephemeral: {} }\nresources: { cpu: 20m, memory: 64Mi }")
            + $"\nimage: {Image}\nproxy: {{ image: \"{Image}\" }}";
        project.WriteDeployment(Name, lines);
        (await project.UpAsync()).Succeeded();
        await using var client = await project.ConnectAsync(Name, port);
        await client.WriteAsync("key", Keys, Poll.Healing);
        var starts = await project.PodStartsAsync();

        project.WriteDeployment(Name, $"{lines}\nsystemUsersRevision: a");
        (await project.UpAsync()).Succeeded();

        Assert.Equal(Keys, await client.CountAsync("key", Keys));
        Assert.Equal(starts, await project.PodStartsAsync());
    }

    private static void Write(CliProject project, string more) => project.WriteDeployment(Name, $$"""
        topology: standalone
        image: docker.io/lab/redis:7.0-bare
        storage: { claims: { size: 100Mi } }
        resources: { cpu: 20m, memory: 64Mi }
        {{more}}
        """);

    private static async Task<(int Agent, int Server, bool IsReady)> RestartsAsync(CliProject project)
    {
        var status = JsonNode.Parse(await project.KubectlAsync("get", "pod", Pod, "-o", "json"))!["status"]!;
        var (agent, server) = (status["initContainerStatuses"]![0]!, status["containerStatuses"]![0]!);
        return ((int)agent["restartCount"]!, (int)server["restartCount"]!,
            (bool)agent["ready"]! && (bool)server["ready"]!);
    }
}
