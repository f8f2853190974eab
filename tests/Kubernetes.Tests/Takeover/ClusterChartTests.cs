using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>Bitnami's chart for a Redis Cluster, whose clients know the addresses of its pods.</summary>
public sealed class ClusterChartTests(ITestOutputHelper output) : ChartLab(output, Chart.Cluster)
{
    [LabFact]
    public async Task Release_UnderLoad_IsLeft()
    {
        // ioredis also asks the old replicas for the slots.
        await InstallAsync(values: "replicasPerShard=1");
        await StartClientsAsync();
        Write("cluster; shards: 4; replicasPerShard: 0");

        await SwitchAsync();
        await DisturbAsync();
        await FinishAsync();
    }

    [LabFact]
    public async Task Rollback_AfterTheSwitch_RestoresTheRelease()
    {
        await InstallAsync();
        Write("cluster; shards: 3; replicasPerShard: 0");
        await SwitchAndRollBackAsync(forcesRelease: true);
    }
}
