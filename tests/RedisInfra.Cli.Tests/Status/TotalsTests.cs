using RedisInfra.Cli.Status;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Cli.Tests.Status;

public sealed class TotalsTests
{
    /// <summary>The first shard has a replica, and the second shard only has a master without slots.</summary>
    [Theory]
    [InlineData("0-16383", "14 keys, 200 B of 800 B (25 %)")]
    [InlineData("0-8000", "7 keys, 100 B of 400 B (25 %), counting only 1 of 2 shards")]
    public void Lines_Cluster_CountsEachShardOnceAndSaysWhatIsMissing(string slots, string expected)
    {
        NodeView[] views =
            [View(0, 0, "master -", slots), View(1, 0, $"slave {0:d40}", ""), View(2, 1, "master -", "")];
        var observation = new Observation(DateTimeOffset.UnixEpoch)
        {
            Pods = [.. views.Select(view => Pod(view.Member.Name))],
            Topologies = [new ObservedTopology.RedisCluster("cache", new ObservedCluster([.. views]))],
        };

        var totals = DeploymentTotals.From(new Declaration([StateDocument.StatefulSet("cache", 4)]), observation);

        var lines = SummaryText.Lines(new DeploymentStatus("cache", new DeploymentHealth([]), []) { Totals = totals });
        Assert.Equal($"Total: 3 of 4 pods ready, {expected}", Assert.Single(lines));
    }

    private static NodeView.Live View(int number, int shard, string role, string slots)
    {
        var records = ClusterNodesText.Parse($"{number:d40} 10.0.0.1:1@2 myself,{role} 0 0 1 connected {slots}".Trim());
        return new(new Member($"cache-{number}", shard, 0, "10.0.0.1", 1), records, true, 7, true, "7.4.2", 15000, 0);
    }

    private static ObservedPod Pod(string name) => new(name, name, StateDocument.Labels)
    {
        IsReady = true,
        Agent = AgentReply.Done with { Health = new() { Info = "used_memory:100\nmaxmemory:400\ndb0:keys=7" } },
    };
}
