using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Sentinel;

/// <summary>
/// Clients outside of the Kubernetes cluster use two sets with TLS: one through a load balancer, and one through a node
/// port.
/// </summary>
public sealed class ExternalSentinelTests : ProjectFixture
{
    /// <summary>This follows the node ports of <see cref="Cluster.ExternalTests"/>, which may run meanwhile.</summary>
    private const int FirstNodePort = 30060;

    [LabFact]
    public async Task MasterIsDeleted_ClientsOutsideGoOn()
    {
        Project.WriteDeployments($$"""
            balanced:
              topology: sentinel
              external: { type: LoadBalancer }
              tls: {}
              {{Small}}
              {{Claims}}
            ports:
              topology: sentinel
              replicasPerShard: 1
              external: { type: NodePort, host: {{Lab.NodeAddress}}, firstNodePort: {{FirstNodePort}} }
              tls: {}
              {{Small}}
              {{Claims}}
            """);
        (await Project.RunAsync("up", "--yes")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await using var applications = await Applications.OutsideAsync(Project, "balanced/external", "ports/external");

        await Project.DeletePodsAsync("balanced-0", "ports-0");

        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
    }
}
