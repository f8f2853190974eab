using static Kubernetes.Tests.Harness.TopologyTrial;

namespace Kubernetes.Tests.Overview;

/// <summary>The topologies in which a replica takes over, in every run.</summary>
[Trait("Category", "Default")]
public sealed class FailoverTopologyTests
{
    [LabFact]
    public Task Cluster_LosesAMasterAndGetsAShard_LosesNoWrite() => RunAsync("cluster");

    [LabFact]
    public Task Sentinel_LosesItsMasterAndGetsAMember_LosesNoWrite() => RunAsync("sentinel");
}
