using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>Both members of a cluster answer, but half of the slots belong to a master that isn't a member.</summary>
public sealed class LostShardTests
{
    private const string FormerMaster = "cccccccccccccccccccccccccccccccccccccccc";

    private readonly TestDeployment _cache = new(replicas: 2);

    [Fact]
    public void Evaluate_TheMasterIsDeadWithoutAReplica_IsOneFindingThatNamesTheEmptyMember()
    {
        Report("master,fail", secondRole: "master -");

        _cache.AssertFindings("RI3203 Failing Warn cache-1");
    }

    [Theory]
    [InlineData("master", "master -")]
    [InlineData("master,fail", $"slave {FormerMaster}")]
    public void Evaluate_TheKeysStillExist_DoesNotCallThemLost(string flags, string secondRole)
    {
        Report(flags, secondRole);

        var codes = _cache.Evaluate().Findings.Select(finding => finding.Message.Code).ToList();
        Assert.Contains("RI4962", codes);
        Assert.DoesNotContain("RI3203", codes);
    }

    private static NodeView.Live View(int shard, params string[] lines) => new(
        new Member($"cache-{shard}", shard, 0, "host", 6379),
        [.. lines.Select(line => ClusterNodesText.ParseLine(line))], false, 0, true, "7.0.15", 15000, 0);

    private void Report(string flags, string secondRole)
    {
        var first = View(
            0, $"{new string('a', 40)} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-8191",
            $"{FormerMaster} 10.0.0.3:6379@16379 {flags} - 0 0 2 connected 8192-16383");
        var second = View(1, $"{new string('b', 40)} 10.0.0.2:6379@16379 myself,{secondRole} 0 0 0 connected");
        var cluster = new ObservedTopology.RedisCluster("cache", new([first, second]));
        _cache.Seen = _cache.Seen with { Topologies = [cluster] };
    }
}
