using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>Servers and nodes that don't work: one finding for the cause, and none for its symptoms.</summary>
public sealed class CauseTests
{
    private const string DeadNode = "RI4930 AtRisk Warn cache-2";

    private static readonly PoolSpec s_pool = new(
        "cache/main", [.. Enumerable.Range(0, 3).Select(index => new RingServer($"cache-{index}", "host", index, 1))],
        default, RingDistribution.Modula, RingChangePolicy.Move, "x=y");

    private static readonly RingFence s_fence = new(4, IsClosed: false, s_pool.Ring, Other: null);

    private readonly TestDeployment _cache = new(replicas: 3);

    [Fact]
    public void Evaluate_MaxClientsIsReached_QuotesTheServer() => AssertReport(
        new HealthReport { ClientError = "ERR max number of clients reached" }, "RI4944 Failing", "ERR max number");

    [Fact]
    public void Evaluate_ReplicaLoopsThroughFullSyncs_IsAtRisk() => AssertReport(
        new HealthReport { Info = "role:master", RecentFullSyncs = 3 }, "RI4948 AtRisk", "3 full syncs");

    [Fact]
    public void Evaluate_ProbeOfTheAgentTimesOut_IsUnknown() => AssertReport(
        new HealthReport { WriteError = HealthReport.NoAnswerToWrite }, "RI4970 Unknown", "in time");

    [Theory]
    [InlineData("slowlog-log-slower-than", "Ok")]
    [InlineData("notify-keyspace-events", "Ok")]
    [InlineData("appendonly", "AtRisk")]
    [InlineData("tls-auth-clients", "AtRisk")]
    [InlineData("bind", "AtRisk")]
    [InlineData("maxmemory-samples", "Ok")]
    public void Evaluate_SettingWasChangedByHand_IsOnlyANoteIfItIsHarmless(string setting, string level)
    {
        _cache.ChangePod(
            0, pod => pod with { Agent = TestDeployment.Reply(new()), ManualChanges = [new(false, setting)] });

        _cache.AssertFindings($"RI4644 {level} Warn cache-0");
    }

    [Fact]
    public void Evaluate_ReplicaIsFarBehind_IsAtRisk()
    {
        var reply = TestDeployment.Reply(new HealthReport()) with { Status = new(false, "") { IsFarBehind = true } };
        _cache.ChangePod(0, pod => pod with { IsReady = false, Agent = reply });

        _cache.AssertFindings("RI4949 AtRisk Warn cache-0");
    }

    [Fact]
    public void Evaluate_ServerWaitsWithDamagedFiles_FailsTheUpdate()
    {
        var reply = TestDeployment.Reply(new HealthReport()) with { Status = new(false, "") { Damage = "a log" } };
        _cache.ChangePod(0, pod => pod with { IsReady = false, Agent = reply });

        _cache.AssertFindings("RI6060 AtRisk Fail cache-0");
    }

    [Fact]
    public void Evaluate_ZookeeperHasSetFilesAside_IsANote() => AssertReport(
        new HealthReport { FoldersSetAside = "/data/version-2.damaged-1" }, "RI3607 Ok", "version-2.damaged-1");

    [Fact]
    public void Evaluate_ProxyWasKilled_IsAtRisk() => AssertReport(
        new HealthReport { RecentKills = 1, LastKill = "was killed for lack of memory" }, "RI4950 AtRisk", "memory");

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 1)]
    public void Evaluate_BuffersWereTooLarge_IsOnlyARiskBehindTwemproxy(int disconnections, int evictions)
    {
        var report = new HealthReport
        {
            RecentBufferDisconnections = disconnections,
            RecentClientEvictions = evictions,
        };
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(report) });
        _cache.AssertFindings(evictions == 0 ? [] : ["RI4959 Ok Warn cache-0"]);

        ReportPool(s_fence, new ShardAnswer("cache-2") { Fence = s_fence });

        AssertReport(report, "RI4959 AtRisk", "closed 1 connection");
    }

    [Fact]
    public void Evaluate_ShardHasDisconnectedItsReplica_DoesNotBlameProxies()
    {
        var report = new HealthReport { RecentBufferDisconnections = 1, RecentFullSyncs = 1 };
        ReportPool(s_fence, new ShardAnswer("cache-2") { Fence = s_fence });

        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(report) });

        _cache.AssertFindings();
        AssertReport(report with { RecentClientEvictions = 1 }, "RI4959 AtRisk", "closed 1 connection");
    }

    [Fact]
    public void Evaluate_SentinelHasRenamedCommands_IsAtRisk() =>
        AssertReport(new HealthReport { RenamedCommands = "SLAVEOF" }, "RI4954 AtRisk", "SLAVEOF");

    [Fact]
    public void Evaluate_WritesWereLost_IsANoteWithTheAmount() => AssertReport(
        new HealthReport { LostWrites = new(default, "lost-writes", "it has discarded 5 B") }, "RI4955 Ok", "5 B");

    [Fact]
    public void Evaluate_DiskIsFull_IsTheOnlyFinding() => AssertReport(
        new HealthReport { Info = "aof_last_write_status:err", WriteError = "MISCONF", Disk = new(1 << 30, 0) },
        "RI4942 Failing", "MISCONF");

    [Fact]
    public void Evaluate_MasterRefusesWrites_QuotesTheServer() =>
        AssertReport(new HealthReport { WriteError = "NOREPLICAS" }, "RI4946 Failing", "NOREPLICAS");

    [Fact]
    public void Evaluate_MasterIsFenced_SaysWhy() => AssertReport(
        new HealthReport { WriteError = "NOREPLICAS", Fence = "it is cut off" }, "RI5110 Failing", "it is cut off");

    [Fact]
    public void Evaluate_ReplicaCannotElect_NamesThePods() =>
        AssertReport(new HealthReport { MissingQuorum = "Unreachable: s-1" }, "RI5111 Failing", "s-1");

    [Fact]
    public void Evaluate_MasterLacksDeclaredReplicas_NamesTheOption() => AssertReport(
        new HealthReport { WriteError = "NOREPLICAS", MinReplicas = 2 }, "RI5112 Failing", "is 2");

    [Theory]
    [InlineData(4, "RI4941 AtRisk Warn Secret tls")]
    [InlineData(-4, "RI4940 Failing Warn cache-0")]
    public void Evaluate_CertificateEnds_IsOneFinding(int minutesLeft, string finding)
    {
        var now = TestDeployment.Now;
        _cache.ChangePod(0, pod => pod with { MountedSecrets = ["tls"] });
        _cache.Seen = _cache.Seen with
        {
            Certificates = [new("tls", "tls.crt", now.AddDays(-1), now.AddMinutes(minutesLeft))],
        };

        _cache.AssertFindings(finding);
    }

    [Theory]
    [InlineData(181, "")]
    [InlineData(179, "RI4941 AtRisk Warn Secret tls")]
    public void Evaluate_OldCa_IsOnlyAtRiskInItsLastHalfYear(int daysLeft, string finding)
    {
        var now = TestDeployment.Now;
        _cache.Seen = _cache.Seen with
        {
            Certificates = [new("tls", "ca.crt", now.AddYears(-15), now.AddDays(daysLeft))],
        };

        _cache.AssertFindings(finding);
    }

    [Fact]
    public void Evaluate_TwoZookeeperLeaders_IsFailing()
    {
        var spec = new EnsembleSpec("cache", [new(1, "cache-0.n"), new(2, "cache-1.n")]);
        var configuration = new ZookeeperConfiguration(1, spec.Servers);
        var split = ZookeeperPlanner.FindSplit(
            spec.Where, spec.Servers.ToDictionary(server => server.Id, _ => ZookeeperRole.Leader),
            spec.Servers.ToDictionary(server => server.Id, _ => configuration));
        var answers = spec.Servers.Select(server => new EnsembleAnswer(server, ZookeeperRole.Leader, "Mode: leader"));
        Report(new ObservedTopology.Ensemble(spec, configuration, [.. answers], split));

        _cache.AssertFindings("RI3606 Failing Warn");
    }

    /// <summary>Only the link to the API server is cut, so the master on that node still serves.</summary>
    [Theory]
    [InlineData("master")]
    [InlineData("master,fail?")]
    public void Evaluate_NodeIsNotReadyButItsMasterHasNotFailed_IsOnlyTheNode(string flags)
    {
        StopNodes(2);
        ReportCluster(answering: 2, flagsOfOthers: flags);

        _cache.AssertFindings(DeadNode);
        Assert.StartsWith("RI4930 node node-2: cache-2: ", $"{_cache.Evaluate().Findings[0]}");
    }

    [Fact]
    public void Evaluate_DeadNodeHasTheOnlyCopyOfAShard_AddsTheOutage()
    {
        StopNodes(2);
        ReportCluster(answering: 2, flagsOfOthers: "master,fail");

        _cache.AssertFindings(DeadNode, "RI4961 Failing Warn");
        Assert.Contains("Some slots have no master", _cache.Evaluate().Findings[^1].Message.Text);
    }

    [Fact]
    public void Evaluate_DeadNodesHaveMostMasters_AddsTheLostMajority()
    {
        StopNodes(1, 2);
        ReportCluster(answering: 1, flagsOfOthers: "master,fail?");

        _cache.AssertFindings("RI4930 AtRisk Warn cache-1", DeadNode, "RI4961 Failing Warn");
        Assert.Contains("2 of 3 masters are down", _cache.Evaluate().Findings[^1].Message.Text);
    }

    [Fact]
    public void Evaluate_DeadNodeHasAReplicaOfASet_IsOnlyTheNode()
    {
        StopNodes(2);
        var set = new DeclaredSet("cache", [new("cache-0", "a:1"), new("cache-2", "c:1")], [new("cache-1", "b:1")], 1);
        var sentinel = new ObservedSentinel("b:1") { IsWatching = true, Master = "a:1", MasterFlags = ["master"] };
        var master = new ObservedServer("a:1") { RunId = "a", IsMaster = true };
        var replica = new ObservedServer("c:1") { Problem = "no connection" };
        Report(new ObservedTopology.SentinelSet(set, new ObservedSet("cache", [sentinel], [master, replica])));

        _cache.AssertFindings(DeadNode);
    }

    [Fact]
    public void Evaluate_DeadNodeHasAShardOfAPool_AddsTheOutage()
    {
        StopNodes(2);
        ReportPool(s_fence, new ShardAnswer("cache-2") { Failure = "no connection" });

        _cache.AssertFindings(DeadNode, "RI4961 Failing Warn");
    }

    [Fact]
    public void Evaluate_KubernetesHasNotNoticedTheDeadNode_IsUnknown()
    {
        _cache.ChangePod(2, pod => pod with { AgentFailure = new("no tunnel", IsNodeUnreachable: true) });
        ReportPool(s_fence, new ShardAnswer("cache-2") { Failure = "no connection" });

        _cache.AssertFindings("RI4931 Unknown Warn cache-2");
    }

    [Theory]
    [InlineData(false, "RI4930")]
    [InlineData(true, "RI4931")]
    public void Evaluate_DeadNodeHasAZone_NamesTheZone(bool isReady, string code)
    {
        _cache.ChangePod(2, pod => pod with { AgentFailure = new("no tunnel", IsNodeUnreachable: true) });
        _cache.Seen = _cache.Seen with { Nodes = [new ObservedNode("node-2", isReady) { Zone = "west" }] };

        Assert.StartsWith($"{code} node node-2 (zone west): cache-2: ", $"{_cache.Evaluate().Findings[0]}");
    }

    [Theory]
    [InlineData(Kinds.StatefulSet)]
    [InlineData(Kinds.Deployment)]
    public void Evaluate_WorkloadThatOthersScaleHasNoPod_IsFailing(string kind)
    {
        _cache.Declare(new DeclaredObject(kind, "scaled") { Selector = TestDeployment.Labels("scaled") });

        _cache.AssertFindings($"RI4933 Failing Warn {kind} scaled");
    }

    /// <summary>One of the node's pods has no agent.</summary>
    [Fact]
    public void Evaluate_NodesMayNotBeRead_StillNamesTheDeadNodeOnce()
    {
        _cache.ChangePod(1, pod => pod with { Node = "node-2", IsReady = false });
        _cache.ChangePod(2, pod => pod with { IsReady = false, AgentFailure = new("no tunnel", true) });
        _cache.Seen = _cache.Seen with { Gaps = [new(Kinds.Node, null, "forbidden") { Permission = "get on nodes" }] };

        _cache.AssertFindings("RI4931 Unknown Warn cache-1, cache-2", "RI4007 Ok Warn nodes");
    }

    [Theory]
    [InlineData(Kinds.Pod, HealthLevel.Unknown)]
    [InlineData(Kinds.StatefulSet, HealthLevel.Unknown)]
    [InlineData(Kinds.Pvc, HealthLevel.Unknown)]
    [InlineData(Kinds.Secret, HealthLevel.Unknown)]
    [InlineData(Kinds.EndpointSlice, HealthLevel.Unknown)]
    [InlineData(Kinds.Node, HealthLevel.Ok)]
    [InlineData(Kinds.Volume, HealthLevel.Ok)]
    public void Evaluate_Gap_IsUnknownExceptForPermissionsOfTheWholeCluster(string kind, HealthLevel ifForbidden)
    {
        _cache.Delete(kind);
        _cache.Seen = _cache.Seen with { Gaps = [new(kind, null, "forbidden") { Permission = "list" }] };
        _cache.AssertFindings($"RI4007 {ifForbidden} Warn {Kinds.ResourceOf(kind)}");

        _cache.Seen = _cache.Seen with { Gaps = [new(kind, null, "no answer")] };
        _cache.AssertFindings($"RI4971 Unknown Warn {Kinds.ResourceOf(kind)}");
    }

    [Theory]
    [InlineData(Durability.None)]
    [InlineData(Durability.Volume)]
    public void Evaluate_SingleServer_IsOnlyANote(Durability durability)
    {
        var single = new TestDeployment();
        single.Change(Kinds.StatefulSet, found => found with { Durability = durability });

        single.AssertFindings("RI4980 Ok Warn cache");
    }

    [Fact]
    public void Evaluate_AllShardsHaveTheDeclaredRing_IsOk()
    {
        ReportPool(s_fence, new ShardAnswer("cache-2") { Fence = s_fence });

        _cache.AssertFindings();
    }

    [Fact]
    public void Evaluate_PoolIsClosed_IsFailing() =>
        AssertRing(new RingFence(5, true, s_pool.Ring, s_pool.Ring), "Failing", "closed while keys move");

    [Fact]
    public void Evaluate_PoolIsBetweenTwoRings_IsAtRisk() =>
        AssertRing(s_fence with { Generation = 5, Other = s_pool.Ring }, "AtRisk", "between two rings");

    [Fact]
    public void Evaluate_PoolServesAnotherRing_IsAtRisk() => AssertRing(
        new RingFence(5, false, s_pool.Ring with { Distribution = RingDistribution.Ketama }, null), "AtRisk",
        "another ring");

    [Fact]
    public void Evaluate_ShardHasAnOlderRing_IsAtRisk() =>
        AssertRing(s_fence with { Generation = 5 }, "AtRisk", "older ring than the others: cache-2");

    [Fact]
    public void Evaluate_ShardOfAReadyPodDoesNotAnswer_IsUnknown()
    {
        ReportPool(s_fence, new ShardAnswer("cache-2") { Failure = "no connection" });

        _cache.AssertFindings("RI4970 Unknown Warn cache-2");
    }

    private void AssertReport(HealthReport report, string codeAndLevel, string text)
    {
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(report) });

        _cache.AssertFindings($"{codeAndLevel} Warn cache-0");
        Assert.Contains(text, _cache.Evaluate().Findings[0].Message.Text);
    }

    private void AssertRing(RingFence newest, string level, string text)
    {
        ReportPool(newest, new ShardAnswer("cache-2") { Fence = s_fence });

        _cache.AssertFindings($"RI4909 {level} Warn");
        Assert.Contains(text, _cache.Evaluate().Findings[0].Message.Text);
    }

    private void StopNodes(params int[] ordinals)
    {
        foreach (var ordinal in ordinals)
        {
            _cache.ChangePod(ordinal, pod => pod with { IsReady = false, AgentFailure = new("no tunnel", true) });
            var node = new ObservedNode($"node-{ordinal}", IsReady: false);
            _cache.Seen = _cache.Seen with { Nodes = _cache.Seen.Nodes.Add(node) };
        }
    }

    private void Report(ObservedTopology topology) => _cache.Seen = _cache.Seen with { Topologies = [topology] };

    private void ReportPool(RingFence fence, ShardAnswer last) => Report(
        new ObservedTopology.Pool(s_pool, [new("cache-0") { Fence = fence }, new("cache-1") { Fence = fence }, last]));

    /// <summary>Three masters, of which only the first ones answer.</summary>
    private void ReportCluster(int answering, string flagsOfOthers)
    {
        string[] slots = ["0-5000", "5001-10000", "10001-16383"];
        Report(new ObservedTopology.RedisCluster("cache", new([.. Enumerable.Range(0, 3).Select(ViewOf)])));

        NodeView ViewOf(int self)
        {
            var member = new Member($"cache-{self}", self, 0, "host", 6379);
            if (self >= answering)
                return new NodeView.Unreachable(member, UnreachableReason.Unreachable, "no tunnel");
            var records = Enumerable.Range(0, 3).Select(index => RecordOf(index, self));
            return new NodeView.Live(member, [.. records], true, 0, true, "7.0.15", 15000, 0);
        }

        NodeRecord RecordOf(int index, int self)
        {
            var id = new string((char)('a' + index), 40);
            var flags = index < answering ? "master" : flagsOfOthers;
            var myself = index == self ? "myself," : "";
            return ClusterNodesText.ParseLine(
                $"{id} 10.0.0.{index + 1}:6379@16379 {myself}{flags} - 0 0 {index + 1} connected {slots[index]}");
        }
    }
}
