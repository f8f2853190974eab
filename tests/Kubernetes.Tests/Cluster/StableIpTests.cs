namespace Kubernetes.Tests.Cluster;

/// <summary>StackExchange.Redis 3.4 only ever uses the first IP that it has seen for a member.</summary>
public sealed class StableIpTests
{
    private const string Service = "orders-1-1-ip";

    [LabFact]
    public async Task Clients_ServicesAndPodsAreReplaced_Continue()
    {
        await using var project = await CliProject.CreateAsync();
        (await project.UpAsync()).Succeeded();
        await using var client =
            await ClientApp.InsideAsync(project, CliProject.Deployment, TimeSpan.FromMilliseconds(5));

        await project.KubectlAsync("delete", "service", "orders-0-0-ip", Service);
        (await project.UpAsync()).Succeeded().Says("orders-ips updated");
        await project.DeletePodsAsync("--all");

        await client.GoesOnAsync();
        Assert.Empty((await client.StopAsync()).Lost!);
    }

    [LabFact]
    [Trait("Category", "Soak")]
    public async Task Up_AnotherServiceHasTakenTheIp_TheMemberReportsANewOne()
    {
        await using var project = await CliProject.CreateAsync();
        (await project.UpAsync()).Succeeded();
        var old = await project.AddressAsync(Service);
        await project.KubectlAsync("delete", "service", Service);
        await project.KubectlAsync("create", "service", "clusterip", "other", "--tcp=80", $"--clusterip={old}");

        (await project.UpAsync()).Succeeded().Says("RI4654");

        var ip = await project.AddressAsync(Service);
        await Poll.UntilAsync(
            async () => (await project.RedisAsync("orders-0-0", "CLUSTER NODES")).Contains($" {ip}:"), Poll.Healing,
            () => "others know the new IP");
        await new LiveCluster(project).IsWholeAsync(Poll.Healing);
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }
}
