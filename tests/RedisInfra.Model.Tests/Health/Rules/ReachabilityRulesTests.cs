using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>All three pods answer through their tunnels, and the others may miss cache-0.</summary>
public sealed class ReachabilityRulesTests
{
    private const long NowMs = 100_000;

    private readonly TestDeployment _cache = new(replicas: 3);

    public ReachabilityRulesTests() => _cache.ChangePod(0, pod => pod with { CreatedAt = DateTimeOffset.UnixEpoch });

    [Fact]
    public void Find_MasterLeavesPingsUnanswered_IsFailing_AndNamesItsNodeAndItsReplica()
    {
        var finding = Assert.Single(Check(Cluster(unansweredMs: 20_000, keysOfReplica: 5)));

        Assert.Equal(HealthLevel.Failing, finding.Level);
        Assert.Contains("node node-0", $"{finding}");
        Assert.Contains("connect cache --pod cache-1 -- CLUSTER FAILOVER FORCE", $"{finding}");
    }

    [Fact]
    public void Find_ReplicaIsEmpty_IsNotOffered() =>
        Assert.DoesNotContain("FAILOVER", $"{Assert.Single(Check(Cluster(unansweredMs: 20_000, keysOfReplica: 0)))}");

    [Fact]
    public void Find_PingIsUnderWay_OrThePodIsNew_FindsNothing()
    {
        Assert.Empty(Check(Cluster(unansweredMs: 1_000, keysOfReplica: 5)));

        _cache.ChangePod(0, pod => pod with { CreatedAt = TestDeployment.Now });
        Assert.Empty(Check(Cluster(unansweredMs: 20_000, keysOfReplica: 5)));
    }

    [Theory]
    [InlineData("s_down", "cache-0")]
    [InlineData("slave", "")]
    public void Find_MemberOfASet_IsReportedIfMostSentinelsMissIt(string secondFlag, string pods)
    {
        var declared = new DeclaredSet(
            "cache", [new("cache-0", "a:1")], [new("cache-1", "b:1"), new("cache-2", "c:1")], 2);
        var views = new ObservedSet("cache", [Sentinel("b:1", "s_down"), Sentinel("c:1", secondFlag)], []);

        var findings = Check(new ObservedTopology.SentinelSet(declared, views));

        Assert.Equal(pods, string.Join(' ', findings.SelectMany(finding => finding.Subjects)));

        static ObservedSentinel Sentinel(string endpoint, string flag) =>
            new(endpoint) { IsWatching = true, Replicas = [new("a:1", "a", [flag])] };
    }

    [Theory]
    [InlineData(true, "RI3540 Failing Warn cache-0")]
    [InlineData(false, "RI4934 AtRisk Warn cache-0")]
    public void Evaluate_ProxyMissesAServer_IsFailing_UnlessThatServerHasACauseOfItsOwn(bool isReady, string finding)
    {
        _cache.ChangePod(0, pod => pod with { IsReady = isReady });
        _cache.ChangePod(1, pod => pod with { Agent = TestDeployment.Reply(new() { UnreachablePods = ["cache-0"] }) });

        _cache.AssertFindings(finding);
    }

    [Theory]
    [InlineData("master", HealthLevel.AtRisk)]
    [InlineData("s_down", HealthLevel.Failing)]
    public void Evaluate_ReplicaIsCutOff_IsOnlyFailingIfMostSentinelsMissTheMasterToo(string flag, HealthLevel level)
    {
        var declared = new DeclaredSet("cache", [new("cache-0", "a:1")], [new("cache-2", "c:1")], 1);
        var sentinel = new ObservedSentinel("c:1") { IsWatching = true, Master = "b:1", MasterFlags = [flag] };
        var views = new ObservedSet("cache", [sentinel], [new("b:1") { IsMaster = true, RunId = "b" }]);
        _cache.Seen = _cache.Seen with { Topologies = [new ObservedTopology.SentinelSet(declared, views)] };
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(new() { MissingQuorum = "b" }) });

        var finding = Assert.Single(_cache.Evaluate().Findings, finding => finding.Message.Code == "RI5111");

        Assert.Equal(level, finding.Level);
        Assert.Equal(level == HealthLevel.Failing, $"{finding}".Contains("--lost"));
    }

    private IEnumerable<Finding> Check(ObservedTopology topology) =>
        ReachabilityRules.Find(_cache.ContextWith(topology));

    private static ObservedTopology.RedisCluster Cluster(long unansweredMs, long keysOfReplica)
    {
        return new("cache", new([View(0, keys: 5), View(1, keysOfReplica), View(2, keys: 5)]));

        NodeView.Live View(int self, long keys) => new(
            new Member($"cache-{self}", self / 2, self % 2, "host", 6379),
            [
                Line(0, self, $"master - {NowMs - unansweredMs} 1 1 connected 0-99"),
                Line(1, self, $"slave {Id(0)} 0 {NowMs} 1 connected"),
                Line(2, self, $"master - 0 {NowMs} 2 connected 100-16383"),
            ],
            true, keys, true, "7.0.15", 15000, 0);

        static NodeRecord Line(int member, int self, string rest) =>
            ClusterNodesText.ParseLine($"{Id(member)} 10.0.0.1:6379@16379 {(member == self ? "myself," : "")}{rest}");

        static string Id(int member) => new((char)('a' + member), NodeId.Length);
    }
}
