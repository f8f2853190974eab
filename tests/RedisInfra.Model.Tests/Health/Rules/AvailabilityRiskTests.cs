using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>What keeps a pod from serving, from restarting, or from being evicted in order.</summary>
public sealed class AvailabilityRiskTests
{
    private readonly TestDeployment _cache = new();

    [Fact]
    public void Evaluate_ServerIsBusyWithAScript_IsFailing()
    {
        var reply = TestDeployment.Reply(new() { ClientError = "BUSY Redis is busy running a script" });
        _cache.ChangePod(0, pod => pod with { Agent = reply });

        _cache.AssertFindings("RI4945 Failing Warn cache-0");
        Assert.Contains("emergencies.md#a-script-never-ends", _cache.Evaluate().Findings[0].Message.Remedy);
    }

    [Fact]
    public void Evaluate_ClientPortWasClosedByHand_IsFailing()
    {
        var change = new ManualChange(IsUser: false, "bind") { ClosesClientPort = true };
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(new()), ManualChanges = [change] });

        _cache.AssertFindings("RI4945 Failing Warn cache-0");
    }

    [Theory]
    [InlineData("0-16383", "RI4933 AtRisk")]
    [InlineData("0-8191", "RI4933 Failing")]
    public void Evaluate_ShardHasNoPod_IsOnlyFailingIfItMayHaveSlots(string otherSlots, string expected)
    {
        _cache.Declare(new(Kinds.StatefulSet, "new") { Selector = TestDeployment.Labels("new"), Replicas = 1 });
        var self = ClusterNodesText.ParseLine(
            $"{new string('a', 40)} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected {otherSlots}");
        var view = new NodeView.Live(new("cache-0", 0, 0, "host", 6379), [self], true, 0, true, "7.0.15", 15000, 0);
        _cache.Seen = _cache.Seen with { Topologies = [new ObservedTopology.RedisCluster("cache", new([view]))] };

        Assert.Contains(expected, _cache.Evaluate().Findings.Select(found => $"{found.Message.Code} {found.Level}"));
    }

    [Fact]
    public void Evaluate_NodeIsDeleted_DoesNotWarnAgainstDeletingIt()
    {
        _cache.Seen = _cache.Seen with { Nodes = [new("node-0", IsReady: false) { IsDeleted = true }] };

        var finding = $"{_cache.Evaluate().Findings[0]}";

        Assert.Matches("The Node was deleted.*Only if its machine is off.*replace-node node-0", finding);
        Assert.DoesNotContain("Don't delete", finding);
    }

    [Fact]
    public void Evaluate_OnlyServerHasEndedWhileLoading_IsFailing()
    {
        var reply = TestDeployment.Reply(new HealthReport()) with { Status = new(false, "") { FailedToLoad = true } };
        _cache.ChangePod(0, pod => pod with { IsReady = false, Agent = reply });

        _cache.AssertFindings("RI6067 Failing Warn cache-0");
    }

    [Theory]
    [InlineData(false, "The pod isn't ready: OOMKilled; no server runs.")]
    [InlineData(true, "The pod isn't ready: no server runs.")]
    public void Evaluate_PodIsNotReady_SaysWhyItsContainerDoesNotRun(bool isRunning, string expected)
    {
        var reply = TestDeployment.Reply(new HealthReport()) with { Status = new(false, "no server runs") };
        _cache.ChangePod(
            0, pod => pod with { IsReady = false, IsRunning = isRunning, State = "OOMKilled", Agent = reply });

        Assert.Equal(expected, Assert.Single(_cache.Evaluate().Findings).Message.Text);
    }

    [Fact]
    public void Evaluate_SingleZookeeperServer_IsAdvisedMoreServers()
    {
        var single = new TestDeployment(container: ServerContainers.Zookeeper);
        single.Change(Kinds.StatefulSet, found => found with { Durability = Durability.Volume });

        var note = $"{Assert.Single(single.Evaluate().Findings)}";

        Assert.Contains("three servers", note);
        Assert.DoesNotMatch("replica|keys", note);
    }

    [Theory]
    [InlineData(true, "The pod isn't ready: it loads. At 2026-03-01 12:00 UTC, redis was killed.")]
    [InlineData(false, "The pod isn't ready: redis was killed, restarted once; it loads.")]
    public void Evaluate_UnreadyContainerHasEnded_NamesItsTerminationOnce(bool isRunning, string expected)
    {
        _cache.ChangePod(0, pod => pod with
        {
            IsReady = false,
            IsRunning = isRunning,
            State = "redis was killed, restarted once",
            Terminations = [new("redis was killed", TestDeployment.Now)],
            Agent = TestDeployment.Reply(new HealthReport()) with { Status = new(false, "it loads") },
        });

        Assert.Equal(expected, Assert.Single(_cache.Evaluate().Findings).Message.Text);
    }

    [Fact]
    public void Evaluate_ServiceIsBeingDeleted_FailsTheUpdate()
    {
        _cache.Change(Kinds.Service, service => service with { IsTerminating = true });

        _cache.AssertFindings("RI4902 AtRisk Fail Service cache");
    }

    [Fact]
    public void Evaluate_MountedSecretIsMissing_FailsTheUpdate()
    {
        _cache.Change(Kinds.StatefulSet, set => set with { MountedSecrets = ["company-tls"] });

        _cache.AssertFindings("RI4910 AtRisk Fail Secret company-tls");
    }

    [Fact]
    public void Evaluate_AnotherBudgetSelectsThePods_FailsTheUpdate()
    {
        _cache.Declare(new DeclaredObject(Kinds.Budget, "cache") { Selector = TestDeployment.Labels("cache") });
        var other = _cache.Seen.Objects[^1] with { Name = "other", IsAppliedByPulumi = false };
        _cache.Seen = _cache.Seen with { Objects = _cache.Seen.Objects.Add(other) };

        _cache.AssertFindings("RI4925 AtRisk Fail PodDisruptionBudget other");
    }

    [Fact]
    public void Evaluate_NodeIsShortOfMemory_NamesItsPods()
    {
        var node = new ObservedNode("node-0", IsReady: true) { Pressures = ["MemoryPressure"] };
        _cache.Seen = _cache.Seen with { Nodes = [node] };

        _cache.AssertFindings("RI4932 AtRisk Warn cache-0");
    }
}
