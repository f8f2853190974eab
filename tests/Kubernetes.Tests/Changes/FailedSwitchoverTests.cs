using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Pods;

namespace Kubernetes.Tests.Changes;

/// <summary>
/// A deleted pod stops even if its switchover fails, and a replica that lacks the last writes may then be elected.
/// </summary>
public sealed class FailedSwitchoverTests : ProjectFixture
{
    [LabTheory]
    [InlineData("topology: cluster")]
    [InlineData("topology: cluster, storage: { ephemeral: {} }, config: { cluster-replica-no-failover: 'yes' }")]
    [InlineData("topology: sentinel")]
    public async Task Up_MasterCantConnectToItsReplicas_KeepsTheMaster_AndContinuesLater(string settings)
    {
        Declare(settings, memory: "128Mi");
        (await Project.UpAsync()).Succeeded();
        await using var applications = await Applications.InsideAsync(Project, "orders");
        var master = (await new LiveServers(Project, "orders").MastersAsync())[0].Name;
        var uid = await Project.UidAsync(master);
        Declare(settings, memory: "160Mi");

        // Replication goes on, so the replicas stay ready, as in the first seconds of a real partition.
        await using (await PodFaults.BlockPortsAsync(uid, PodLayout.PeerPort, PodLayout.ServerPort))
        {
            var stopped = await Project.UpAsync();

            Assert.Equal(uid, await Project.UidAsync(master));
            stopped.Failed($"RI4678 {master}");
        }

        // Only a preview lists the restart order. The Sentinels are unchanged, so they aren't in it.
        var preview = (await Project.RunAsync("preview")).Succeeded();
        Assert.Matches($"restart order: [^;]*{master}", preview.Output);
        Assert.DoesNotMatch("restart order: [^;]*sentinel-", preview.Output);

        (await Project.UpAsync()).Succeeded();

        Assert.NotEqual(uid, await Project.UidAsync(master));
        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        (await Project.RunAsync("events", "orders", "--json")).Says(PromotionCauses.Requested);
    }

    private void Declare(string settings, string memory) => Project.WriteDeployments($$"""
        orders: { {{settings}}, networkPolicy: false, resources: { cpu: 10m, memory: {{memory}} } }
        """);
}
