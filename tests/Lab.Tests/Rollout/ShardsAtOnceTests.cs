using Lab.Tests.Cluster;

namespace Lab.Tests.Rollout;

/// <summary>The rolling restart of <see cref="ClusterJourney"/>, with more shards.</summary>
[Trait("Category", "Soak")]
public sealed class ShardsAtOnceTests : ProjectFixture
{
    /// <summary>With fewer than seven shards, no round has two masters.</summary>
    [LabFact]
    public async Task Up_ThreeShardsAtOnce_UnderWrites_LosesNothing()
    {
        Project.Write("maxUnavailable: 3", shards: "7");
        (await Project.UpAsync()).Succeeded();
        await using var workload = await new LiveCluster(Project).StartWritingAsync();
        Project.Set("orders.config.tcp-backlog", "'500'");

        (await Project.UpAsync()).Succeeded().Says("14 pods restarted, up to 3 shards at once");

        await workload.HasLostNothingAsync();
    }
}
