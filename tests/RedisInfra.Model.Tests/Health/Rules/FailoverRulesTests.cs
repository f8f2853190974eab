using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>Settings that prevent a failover are reported, unless RedisInfra itself has set them.</summary>
public sealed class FailoverRulesTests
{
    private const string MinReplicas = "min-replicas-to-write";

    private readonly TestDeployment _cache = new(replicas: 2);

    [Theory]
    [InlineData("replica-priority", "0", "cache-0")]
    [InlineData("replica-priority", "100", "")]
    [InlineData(MinReplicas, "1", "cache-0")]
    [InlineData(MinReplicas, "0", "")]
    [InlineData("down-after-milliseconds", "86400000", "cache-1")]
    [InlineData("down-after-milliseconds", "5000", "")]
    [InlineData("quorum", "3", "cache-1")]
    public void Find_SettingOfASet_IsReportedIfItDiffers(string setting, string value, string pods) =>
        Assert.Equal(pods, ReportedPods(SetWith(setting, value)));

    [Fact]
    public void Find_ReplicaDeclinesWhileItsPodStops_IsNotReported()
    {
        _cache.ChangePod(0, pod => pod with { IsTerminating = true });

        Assert.Empty(ReportedPods(SetWith("replica-priority", "0")));
    }

    [Theory]
    [InlineData(15000, "")]
    [InlineData(86400000, "cache-0")]
    public void Find_NodeTimeout_IsReportedIfItDiffers(int timeoutMs, string pods)
    {
        var self = ClusterNodesText.ParseLine(
            $"{new string('a', 40)} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383");
        var member = new Member("cache-0", 0, 0, "host", 6379);
        var view = new NodeView.Live(member, [self], true, 0, true, "7.0.15", timeoutMs, 0);
        var cluster = new ObservedTopology.RedisCluster("cache", new([view])) { NodeTimeoutMs = 15000 };

        Assert.Equal(pods, ReportedPods(cluster));
    }

    private string ReportedPods(ObservedTopology topology) =>
        string.Join(", ", FailoverRules.Find(_cache.ContextWith(topology)).SelectMany(finding => finding.Subjects));

    /// <summary>A replica and a Sentinel, which both report the setting.</summary>
    private static ObservedTopology.SentinelSet SetWith(string setting, string value)
    {
        var declared = new DeclaredSet("cache", [new("cache-0", "a:1")], [new("cache-1", "b:1")], 2)
        {
            DownAfterMs = 5000,
            MinReplicas = 0,
        };
        var replica = new ObservedServer("a:1") { RunId = "a", IsLinkUp = true };
        var settings = replica.Settings.Add(setting, value);
        var sentinel = new ObservedSentinel("b:1") { IsWatching = true, Settings = settings };
        return new(declared, new ObservedSet("cache", [sentinel], [replica with { Settings = settings }]));
    }
}
