using Xunit.Abstractions;

namespace Kubernetes.Tests.Cluster;

/// <summary>Clients outside of the Kubernetes cluster use a deployment with TLS, while it changes.</summary>
public sealed class ExternalTests(ITestOutputHelper output)
{
    [LabTheory]
    [InlineData("external: { type: LoadBalancer }")]
    [InlineData("external: { type: NodePort, host: 10.250.0.11, firstNodePort: 31400 }")]
    public async Task Up_ShardsComeAndGo_ClientsOutsideGoOn(string external)
    {
        var lines = $"{external}\n      tls: {{}}";
        await using var project = await CliProject.CreateAsync();
        project.Write(lines);
        (await project.UpAsync()).Succeeded();
        await using var application = await ClientApp.OutsideAsync(project, $"{CliProject.Deployment}/external");

        project.Write(lines, shards: "4");
        (await project.UpAsync()).Succeeded();
        await project.DeletePodsAsync($"{CliProject.Deployment}-3-0");
        await application.GoesOnAsync();
        project.Write(lines);
        (await project.UpAsync()).Succeeded();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        await HasLostNothingAsync(application);
        await FollowsRedirectsAsync(project);
    }

    [LabTheory]
    [InlineData("external: { type: LoadBalancer }")]
    [InlineData("external: { type: NodePort, host: 10.250.0.11, firstNodePort: 31500 }")]
    public async Task SentinelSet_MasterIsDeleted_ClientsOutsideGoOn(string external)
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(CliProject.Deployment, $$"""
            topology: sentinel
            storage: { claims: { size: 100Mi } }
            resources: { cpu: 20m, memory: 128Mi }
            tls: {}
            {{external}}
            """);
        (await project.RunAsync("up", "--yes")).Succeeded();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await using var application = await ClientApp.OutsideAsync(project, $"{CliProject.Deployment}/external");

        await project.DeletePodsAsync($"{CliProject.Deployment}-0");

        await HasLostNothingAsync(application);
    }

    /// <summary>redis-cli writes to every shard through the address of one member.</summary>
    private static async Task FollowsRedirectsAsync(CliProject project)
    {
        var first = (await project.OutputAsync("endpoints", $"{CliProject.Deployment}/external"))!.Split(',')[0];
        var password = await project.SecretAsync($"{CliProject.Deployment}-auth", "password");
        foreach (var key in (string[])["a", "b", "c"])
        {
            var (_, output) = await Lab.RunOutsideAsync(
                "redis-cli", "-c", "-u", $"rediss://{first}", "--insecure", "--no-auth-warning", "--pass", password,
                "SET", key, "1");
            Assert.Equal("OK", output.Trim());
        }
    }

    private async Task HasLostNothingAsync(ClientApp application)
    {
        await application.GoesOnAsync();
        var report = await application.StopAsync();
        output.WriteLine($"{report}");
        Assert.Empty(report.Lost!);
    }
}
