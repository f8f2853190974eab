using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>
/// A cluster is written as the nodes of its members: each master, and then its replica. The node "a1" is in zone "a".
/// </summary>
public sealed class PlacementRulesTests
{
    private const string Safe = "a1 b1 b1 c1 c1 a1";
    private const string TwoMastersOnANode = "a1 b1 a1 c1 b1 c1";
    private const string TwoZones = "a1 b1 a2 b1 b1 a1";

    private static readonly NodeSupply s_threeZones = new(Nodes: 3, Zones: 3, HasSeveralZones: true);
    private static readonly NodeSupply s_twoZones = new(Nodes: 3, Zones: 2, HasSeveralZones: true);

    [Fact]
    public void Evaluate_SafePlacement_IsOkAndNeedsNoListOfNodes()
    {
        var cluster = Cluster(Safe, supply: null);

        var health = Evaluate(cluster);

        Assert.Empty(health.Findings);
        Assert.Equal(
            "node a1 (zone a), node b1 (zone b), node c1 (zone c)",
            string.Join(", ", health.Predictions.Select(prediction => prediction.Subject)));
        Assert.All(health.Predictions, prediction => Assert.Equal(FailureOutcome.GoesOn, prediction.Outcome));
        Assert.False(PlacementFindings.NeedsSupply(Declare(cluster), cluster.Seen));
    }

    [Fact]
    public void Evaluate_SingleProxy_NamesTheSettingOfTheProxies()
    {
        var proxy = new TestDeployment(kind: Kinds.Deployment, container: "haproxy");
        var redundancy = new Redundancy("cache", FaultTolerance.Node, [new(GroupKind.Proxies, "cache", 1, 1)]);

        var health = DeploymentHealth.Evaluate(proxy.Declared with { Redundancy = redundancy }, proxy.Seen);

        Assert.Contains(health.Findings, finding => finding.Message.Remedy.Contains("proxy.replicas"));
    }

    [Theory]
    [InlineData(true, "`redisinfra up` switches over to cache-3")]
    [InlineData(false, "remove placement.spreadMasters: false")]
    public void Evaluate_TwoMastersOnANode_IsAtRiskAndNamesTheSwitchover(bool spreadsMasters, string remedy)
    {
        var cluster = Cluster(TwoMastersOnANode, s_threeZones);

        var finding = Assert.Single(Evaluate(cluster, spreadsMasters: spreadsMasters).Findings);

        Assert.Equal("RI4985 AtRisk Warn", $"{finding.Message.Code} {finding.Level} {finding.Action}");
        Assert.Contains("If node a1 (zone a) fails, the deployment stops: it has 2 of 3 masters", $"{finding}");
        Assert.Contains(remedy, finding.Message.Remedy);
        Assert.True(PlacementFindings.NeedsSupply(Declare(cluster), cluster.Seen));
    }

    [Theory]
    [InlineData(null, "If it lists the move of a pod")]
    [InlineData(FailureDomainKind.Node, "needs a new volume")]
    [InlineData(FailureDomainKind.Zone, "needs a new volume")]
    public void Evaluate_ShardOnOneNode_SaysWhetherAPodCanMove(FailureDomainKind? boundTo, string remedy)
    {
        var cluster = Cluster("a1 a1 b1 c1 c1 b1", s_threeZones);
        cluster.ChangePod(0, pod => pod with { VolumeBoundTo = boundTo });
        cluster.ChangePod(1, pod => pod with { VolumeBoundTo = boundTo });

        Assert.Contains(remedy, Assert.Single(Evaluate(cluster).Findings).Message.Remedy);
    }

    [Theory]
    [InlineData(FaultTolerance.Zone, HealthLevel.AtRisk)]
    [InlineData(FaultTolerance.Node, HealthLevel.Ok)]
    [InlineData(FaultTolerance.None, HealthLevel.Ok)]
    public void Evaluate_TwoZones_CannotBeSafeButCanBeAccepted(FaultTolerance tolerance, HealthLevel level)
    {
        var finding = Assert.Single(Evaluate(Cluster(TwoZones, s_twoZones), tolerance).Findings);

        Assert.Equal($"RI4986 {level}", $"{finding.Message.Code} {finding.Level}");
        Assert.Equal(level == HealthLevel.AtRisk, finding.Message.Remedy.Contains("3 zones"));
    }

    [Fact]
    public void Evaluate_FourShardsInThreeZones_SaysWhatWouldBeSafe()
    {
        var finding = Assert.Single(Evaluate(Cluster($"{Safe} a1 b1", s_threeZones)).Findings);

        Assert.Contains("4 zones, or with 3, 5 or 6 shards", finding.Message.Remedy);
        Assert.Contains("faultTolerance: none", finding.Message.Remedy);
    }

    [Theory]
    [InlineData(false, "RI4987 Ok")]
    [InlineData(true, "RI4985 AtRisk")]
    public void Evaluate_AllPodsInOneZone_IsAtRiskIfThereAreOthers(bool hasOthers, string expected)
    {
        var supply = new NodeSupply(Nodes: 5, Zones: hasOthers ? 3 : 1, hasOthers);

        var finding = Assert.Single(Evaluate(Cluster("a1 a2 a2 a3 a3 a1", supply)).Findings);

        Assert.Equal(expected, $"{finding.Message.Code} {finding.Level}");
    }

    [Fact]
    public void Evaluate_NodesMayNotBeRead_JudgesNodesAndSaysThatZonesAreNot()
    {
        var cluster = Cluster(TwoMastersOnANode, supply: null);
        var gap = new Gap(Kinds.Node, Name: null, "it is forbidden") { Permission = "get on nodes" };
        cluster.Seen = cluster.Seen with { Nodes = [], Gaps = [gap] };

        var findings = Evaluate(cluster).Findings;

        Assert.Equal("RI4985 RI4007", string.Join(' ', findings.Select(finding => finding.Message.Code)));
        Assert.Contains("zone", findings[1].Message.Text);
    }

    [Fact]
    public void Evaluate_NodesMayNotBeReadButPodsHaveZones_JudgesZones()
    {
        var cluster = Cluster(TwoZones, supply: null);
        var gap = new Gap(Kinds.Node, Name: null, "it is forbidden") { Permission = "get on nodes" };
        var pods = cluster.Seen.Pods.Select(pod =>
            pod with { Labels = new Dictionary<string, string>(pod.Labels) { [Place.ZoneLabel] = pod.Node![..1] } });
        cluster.Seen = cluster.Seen with { Nodes = [], Gaps = [gap], Pods = [.. pods] };

        Assert.Contains(Evaluate(cluster).Findings, finding => $"{finding}".Contains("If zone a fails"));
    }

    [Fact]
    public void Evaluate_MastersNeedTheirOnlyReplicaToWrite_IsAtRisk()
    {
        var cluster = Cluster(Safe, s_threeZones);
        cluster.ChangePod(
            0, pod => pod with { Agent = TestDeployment.Reply(pod.Agent!.Health! with { MinReplicas = 1 }) });

        var finding = Assert.Single(Evaluate(cluster).Findings);

        Assert.Equal(HealthLevel.AtRisk, finding.Level);
        Assert.Contains("Decrease min-replicas-to-write", finding.Message.Remedy);
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, "quorum: 2")]
    public void Check_SetOnThreeNodes_IsSafeUnlessTheQuorumIsAboveTheMajority(int quorum, string? remedy)
    {
        var set = new DeclaredGroup(GroupKind.SentinelSet, "s", Shards: 1, Copies: 2)
        {
            Sentinels = 3,
            Quorum = quorum,
        };

        var redundancy = new Redundancy("s", FaultTolerance.Zone, [set]);
        var findings = new SupplyFindings(redundancy, s_threeZones).Check().ToList();

        Assert.Equal(remedy is null, findings.Count == 0);
        Assert.All(findings, finding => Assert.Contains(remedy!, finding.Message.Remedy));
    }

    [Fact]
    public void Evaluate_PodIsNotReady_OnlyReportsThatCause()
    {
        var cluster = Cluster(TwoMastersOnANode, s_threeZones);
        cluster.ChangePod(5, pod => pod with { IsReady = false });

        var health = Evaluate(cluster);

        Assert.Equal("RI4934", Assert.Single(health.Findings).Message.Code);
        Assert.Empty(health.Predictions);
    }

    [Fact]
    public void Evaluate_ServersWithoutReplicas_IsOnlyANote()
    {
        var pool = new TestDeployment(replicas: 3);
        var shards = new DeclaredGroup(GroupKind.SingleServers, "cache", Shards: 3, Copies: 1);
        var declaration = pool.Declared with { Redundancy = new Redundancy("cache", FaultTolerance.Zone, [shards]) };

        var note = Assert.Single(DeploymentHealth.Evaluate(declaration, pool.Seen).Findings);

        Assert.Equal("RI4985 Ok", $"{note.Message.Code} {note.Level}");
    }

    [Fact]
    public void EvaluateBeforeUpdate_RiskIsAcceptedOrTheShapeChanges_IsOk()
    {
        var cluster = Cluster($"{Safe} a1 b1", s_threeZones);
        var last = Declare(cluster);

        Assert.Equal(HealthLevel.AtRisk, LevelBefore(last));
        Assert.Equal(HealthLevel.Ok, LevelBefore(Declare(cluster, FaultTolerance.None)));
        Assert.Equal(HealthLevel.Ok, LevelBefore(Declare(Cluster(Safe, s_threeZones))));

        HealthLevel LevelBefore(Declaration target) =>
            DeploymentHealth.EvaluateBeforeUpdate(last, target, cluster.Seen).Level;
    }

    private static TestDeployment Cluster(string layout, NodeSupply? supply)
    {
        var nodes = layout.Split(' ');
        var cluster = new TestDeployment(replicas: nodes.Length);
        foreach (var (ordinal, node) in nodes.Index())
        {
            var role = ordinal % 2 == 0 ? "role:master" : "role:slave\nmaster_link_status:up";
            var reply = TestDeployment.Reply(new HealthReport { Info = $"{role}\nmaster_replid:{ordinal / 2}" });
            cluster.ChangePod(ordinal, pod => pod with { Node = node, Agent = reply });
        }

        var observed = nodes.Distinct().Select(node => new ObservedNode(node, IsReady: true) { Zone = node[..1] });
        cluster.Seen = cluster.Seen with { Nodes = [.. observed], Supply = supply };
        return cluster;
    }

    private static Declaration Declare(
        TestDeployment cluster, FaultTolerance tolerance = FaultTolerance.Zone, bool spreadsMasters = true)
    {
        var shards = new DeclaredGroup(GroupKind.RedisCluster, Workload: null, cluster.Seen.Pods.Length / 2, Copies: 2);
        var redundancy = new Redundancy("cache", tolerance, [shards]) { SpreadsMasters = spreadsMasters };
        return cluster.Declared with { Redundancy = redundancy };
    }

    private static DeploymentHealth Evaluate(
        TestDeployment cluster, FaultTolerance tolerance = FaultTolerance.Zone, bool spreadsMasters = true) =>
        DeploymentHealth.Evaluate(Declare(cluster, tolerance, spreadsMasters), cluster.Seen);
}
