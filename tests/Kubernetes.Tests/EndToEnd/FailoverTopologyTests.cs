using static Kubernetes.Tests.EndToEnd.TopologyTrial;

namespace Kubernetes.Tests.EndToEnd;

/// <summary>The topologies in which a replica takes over, in every run.</summary>
[Collection(LabCollection.Name)]
[Trait("Category", "Default")]
public sealed class FailoverTopologyTests(LabCluster lab)
{
    [LabFact]
    public Task Cluster_LosesAMasterAndGetsAShard_LosesNoWrite()
    {
        var lines = $"topology: cluster\n{Small}\n{Claims}\n{User(" +cluster|nodes +cluster|slots +cluster|shards")}";
        return RunAsync(lab, lines, $"{lines}\nshards: 4", $"{Name}-0-0");
    }

    [LabFact]
    public Task Sentinel_LosesItsMasterAndGetsAMember_LosesNoWrite()
    {
        var lines = $"topology: sentinel\n{Small}\n{Claims}\n{User()}";
        return RunAsync(lab, lines, $"{lines}\nmembers: 4", $"{Name}-0");
    }
}
