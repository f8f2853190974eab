using static Kubernetes.Tests.EndToEnd.TopologyTrial;

namespace Kubernetes.Tests.EndToEnd;

/// <summary>The topologies in which a replica takes over, in every run.</summary>
[Collection(LabCollection.Name)]
[Trait("Category", "Default")]
public sealed class FailoverTopologyTests(LabCluster lab)
{
    [LabFact]
    public Task Cluster_LosesAMasterAndGetsAShard_LosesNoWrite() => RunAsync(lab, "cluster");

    [LabFact]
    public Task Sentinel_LosesItsMasterAndGetsAMember_LosesNoWrite() => RunAsync(lab, "sentinel");
}
