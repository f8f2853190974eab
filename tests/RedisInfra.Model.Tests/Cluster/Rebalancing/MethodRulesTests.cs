using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Tests.Cluster.Rebalancing;

public sealed class MethodRulesTests
{
    [Theory]
    [InlineData("8.4.10", MigrationMethod.Windows)]
    [InlineData("8.10.5", MigrationMethod.Windows)]
    [InlineData("8.12.0", MigrationMethod.RedisImport)]
    [InlineData("valkey 9.1.2", MigrationMethod.ValkeyMigrateSlots)]
    public void Choose_MasterNeedsReplicasToWrite_OnlyImportsIfARejectionFails(string version, MigrationMethod method)
    {
        var cluster = StandingCluster.Even(3);
        cluster.AddShard();
        foreach (var node in cluster.Nodes)
            node.Version = version;
        cluster["d-0"].NeedsReplicasToWrite = true;

        Assert.Equal(method, cluster.Steps(cluster.Request()).Method);
    }
}
