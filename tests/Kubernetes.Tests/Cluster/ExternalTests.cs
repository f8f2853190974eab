using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Cluster;

/// <summary>
/// Clients outside of the Kubernetes cluster use two Redis Clusters with TLS while these change: one through load
/// balancers, and one through node ports.
/// </summary>
public sealed class ExternalTests : ProjectFixture
{
    /// <summary>Kubernetes only assigns node ports below 30086 by itself when all higher ones are taken.</summary>
    private const int FirstNodePort = 30000;

    [LabFact]
    public async Task Up_ShardsComeAndGo_ClientsOutsideGoOn()
    {
        await UpAsync(shards: 3);
        await using var applications = await Applications.OutsideAsync(Project, "balanced/external", "ports/external");

        await UpAsync(shards: 4);
        await Project.DeletePodsAsync(
            (await new LiveCluster(Project, "balanced").ShardAsync(3)).Master,
            (await new LiveCluster(Project, "ports").ShardAsync(3)).Master);
        await applications.GoOnAsync();
        await UpAsync(shards: 3);
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        await FollowsRedirectsAsync("balanced");
        await FollowsRedirectsAsync("ports");
    }

    private async Task UpAsync(int shards)
    {
        Project.WriteDeployments($$"""
            balanced:
              topology: cluster
              shards: {{shards}}
              external: { type: LoadBalancer }
              tls: {}
              {{Small}}
              {{Claims}}
            ports:
              topology: cluster
              shards: {{shards}}
              external: { type: NodePort, host: {{Lab.NodeAddress}}, firstNodePort: {{FirstNodePort}} }
              tls: {}
              {{Small}}
              {{Claims}}
            """);
        (await Project.UpAsync()).Succeeded();
    }

    /// <summary>redis-cli writes to every shard through the address of one member.</summary>
    private async Task FollowsRedirectsAsync(string name)
    {
        var first = (await Project.OutputAsync("endpoints", $"{name}/external"))!.Split(',')[0];
        var password = await Project.SecretAsync($"{name}-auth", "password");
        foreach (var key in (string[])["a", "b", "c"])
        {
            var (_, output) = await Lab.RunOutsideAsync(
                "redis-cli", "-c", "-u", $"rediss://{first}", "--insecure", "--no-auth-warning", "--pass", password,
                "SET", key, "1");
            Assert.Equal("OK", output.Trim());
        }
    }
}
