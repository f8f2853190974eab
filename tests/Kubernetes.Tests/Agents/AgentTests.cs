using System.Diagnostics;

namespace Kubernetes.Tests.Agents;

/// <summary>Images with few programs, and what happens to agents.</summary>
public sealed class AgentTests
{
    private const string Name = CliProject.Deployment;
    private const string Pod = $"{Name}-0";
    private const int Keys = 200;

    [LabFact]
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

        await client.HasAllAsync("key", Keys);
        Assert.Contains("\"decision\":\"enable-aof\"", await project.KubectlAsync("logs", Pod, "-c", "agent"));
    }

    [LabFact]
    public async Task Deployments_WithOnlyBusyBox_KeepTheirKeysWithNewOwnPasswords()
    {
        const string Image = "docker.io/lab/servers:busybox";
        await using var project = await CliProject.CreateAsync();
        Declare(revision: "first");
        (await project.UpAsync()).Succeeded();
        await using var set = await project.ConnectAsync("set", 6379);
        await set.WriteAsync("key", Keys, Poll.Healing);
        await using var pool = await project.ConnectAsync("pool", 22121);
        await pool.WriteAsync("key", Keys, Poll.Healing);
        var starts = await project.PodStartsAsync();

        Declare(revision: "second");
        (await project.UpAsync()).Succeeded();

        Assert.Equal(Keys, await set.CountAsync("key", Keys));
        Assert.Equal(Keys, await pool.CountAsync("key", Keys));
        Assert.Equal(starts, await project.PodStartsAsync());

        void Declare(string revision) => project.WriteDeployments($$"""
            set:
              topology: sentinel
              image: {{Image}}
              proxy: { image: "{{Image}}" }
              systemUsersRevision: {{revision}}
              replicasPerShard: 1
              storage: { ephemeral: {} }
              resources: { cpu: 20m, memory: 64Mi }
            pool:
              topology: twemproxy
              image: {{Image}}
              proxy: { image: "{{Image}}" }
              systemUsersRevision: {{revision}}
              pools: { main: { shards: 2, storage: { ephemeral: {} } } }
            """);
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
        var status = (await project.GetAsync("Pod", Pod))!["status"]!;
        var (agent, server) = (status["initContainerStatuses"]![0]!, status["containerStatuses"]![0]!);
        return ((int)agent["restartCount"]!, (int)server["restartCount"]!,
            (bool)agent["ready"]! && (bool)server["ready"]!);
    }
}
