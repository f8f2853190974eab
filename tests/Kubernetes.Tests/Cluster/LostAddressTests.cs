using Kubernetes.Tests.Health;

namespace Kubernetes.Tests.Cluster;

/// <summary>All pods have other addresses, and no name leads from one to another.</summary>
public sealed class LostAddressTests
{
    private const string Names = "orders-nodes";

    [LabFact]
    public async Task Up_AllPodsMovedAndNamesLeadNowhere_IntroducesThem()
    {
        await using var project = await CliProject.CreateAsync();
        project.Write("nodeTimeout: 5s");
        (await project.UpAsync()).Succeeded();
        var cluster = new LiveCluster(project);
        await using (var client = new KeyClient(cluster))
            await client.SetAsync("key", "value");
        var before = (await project.PodsAsync()).Select(pod => pod.Uid).ToHashSet();

        await project.KubectlAsync("delete", "service", Names);
        await GiveNewIpsAsync(project);
        await project.KubectlAsync("delete", "pod", "--all", "--wait=false");
        await Poll.UntilAsync(
            async () => await project.PodsAsync() is { Count: LiveCluster.Members } now
                && now.All(pod => !before.Contains(pod.Uid)) && await AreLostAsync(cluster),
            Poll.Healing, () => "others that know nobody");

        // A refresh would bring the names back. Without it, the update fails at its end, because the Service is gone.
        var result = await project.RunAsync("up", "--yes", "--refresh=false");
        result.Failed("are introduced again", "RI4912 ", $"RI4901 Service {Names}");

        await cluster.IsWholeAsync(Poll.Healing);
        await using var reader = new KeyClient(cluster);
        Assert.Equal("value", await reader.GetAsync("key"));
        (await project.RunAsync("up", "--yes", "--refresh")).Succeeded();
    }

    /// <summary>Recreates the Services of the members, as a restore of the Kubernetes objects does.</summary>
    private static async Task GiveNewIpsAsync(CliProject project)
    {
        var names = LiveCluster.Pods.Select(pod => $"{pod}-ip").ToList();
        var services = await Task.WhenAll(names.Select(name => ObjectBackup.ExportAsync(project, "Service", name)));
        await project.KubectlAsync(["delete", "service", .. names]);
        foreach (var service in services)
            await ObjectBackup.RestoreAsync(project, service);
    }

    /// <summary>Each takes all others for dead. The flag nofailover of an isolated replica doesn't count.</summary>
    private static async Task<bool> AreLostAsync(LiveCluster cluster)
    {
        var views = await Task.WhenAll((await cluster.AddressesAsync()).Values.Select(
            address => cluster.AskAsync(address, "CLUSTER", "NODES")));
        return views.All(view => view.Split('\n').Count(
            line => line.Contains(",fail", StringComparison.Ordinal)) == LiveCluster.Members - 1);
    }
}
