using System.Text.Json.Nodes;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Stopping;
using RedisInfra.Model.Tests.Health;

namespace RedisInfra.Model.Tests.Stopping;

public sealed class StoppedHealthTests
{
    private const string Pvc = "data-cache-0";

    private const string IntactPvc = """
        { "metadata": { "annotations": { "redisinfra.io/existed-at-stop": "true" } },
          "spec": { "volumeName": "kept" }, "status": { "phase": "Bound" } }
        """;

    private readonly TestDeployment _deployment = new(replicas: 0);

    public StoppedHealthTests()
    {
        _deployment.Declare(new DeclaredObject(Kinds.CronJob, "cache-backup"));
        _deployment.Change(Kinds.CronJob, found => found with { IsSuspended = true });
        var seen = _deployment.Seen;
        var content = JsonNode.Parse(IntactPvc)!.AsObject();
        _deployment.Seen = seen with { Objects = seen.Objects.Add(new(Kinds.Pvc, Pvc, "uid", content)) };
    }

    private Declaration Stopped => _deployment.Declared with { IsStopped = true, StoppedPvcs = [Pvc] };

    [Fact]
    public void Evaluate_AsDeclared_FindsNothing() => Assert.Empty(Findings());

    [Fact]
    public void Evaluate_PvcDeleted_IsAtRisk()
    {
        _deployment.Delete(Kinds.Pvc);

        Assert.Equal(["RI4756 AtRisk Warn"], Findings());
    }

    [Theory]
    [InlineData("Bound", "Lost")]
    [InlineData("kept", "deleted")]
    [InlineData("existed-at-stop", "other")]
    public void Evaluate_PvcWithoutItsVolume_IsAtRisk(string intact, string changed)
    {
        var json = IntactPvc.Replace(intact, changed, StringComparison.Ordinal);
        _deployment.Change(Kinds.Pvc, found => found with { Content = JsonNode.Parse(json)!.AsObject() });
        var objects = _deployment.Seen.Objects.Add(new(Kinds.Volume, "deleted", "uid", []) { IsTerminating = true });
        _deployment.Seen = _deployment.Seen with { Objects = objects };

        Assert.Equal(["RI4756 AtRisk Warn"], Findings());
    }

    [Fact]
    public void Evaluate_ForeignPodMountsAPvc_IsAtRisk()
    {
        _deployment.AddPod(new("debug", "uid", TestDeployment.Labels("other")) { Pvcs = [Pvc] });

        Assert.Equal(["RI4924 AtRisk Warn"], Findings());
    }

    [Fact]
    public void Evaluate_PodRuns_LeavesTheConsentToTheDataCheck()
    {
        _deployment.AddPod(_deployment.Pod(0) with { Agent = TestDeployment.Master(keys: 5) });

        Assert.Equal(["RI4757 AtRisk Revert"], Findings());
    }

    [Fact]
    public void EvaluateBeforeUpdate_RefusedStopIsRolledBack_DoesNotReportThePod()
    {
        _deployment.AddPod(_deployment.Pod(0));

        var health = DeploymentHealth.EvaluateBeforeUpdate(Stopped, _deployment.Declared, _deployment.Seen);

        Assert.Empty(health.Findings);
    }

    [Fact]
    public void Evaluate_CronJobResumed_IsReverted()
    {
        _deployment.Change(Kinds.CronJob, found => found with { IsSuspended = false });

        Assert.EndsWith("AtRisk Revert", Assert.Single(Findings()));
    }

    [Fact]
    public void Effect_Always_FollowsTheObservedWorkloads()
    {
        var running = new TestDeployment(replicas: 2);

        Assert.Equal(EffectKind.Stop, StopEffects.Find(running.Declared, Stopped, running.Seen)?.Kind);
        Assert.Equal(EffectKind.Stop, StopEffects.Find(Stopped, Stopped, running.Seen)?.Kind);
        Assert.Equal(EffectKind.Start, StopEffects.Find(Stopped, running.Declared, _deployment.Seen)?.Kind);
        Assert.Null(StopEffects.Find(Stopped, Stopped, _deployment.Seen));
        Assert.Null(StopEffects.Find(Stopped, running.Declared, running.Seen));
    }

    [Fact]
    public void Effect_PodHasLostItsStatefulSet_IsAStop()
    {
        var labels = new Dictionary<string, string>(_deployment.Pod(0).Labels)
        {
            [StatefulSetPods.NameLabel] = "cache-0",
        };
        _deployment.AddPod(new("cache-0", "uid", labels));
        _deployment.Delete(Kinds.StatefulSet);

        Assert.Equal(EffectKind.Stop, StopEffects.Find(_deployment.Declared, Stopped, _deployment.Seen)?.Kind);
    }

    private List<string> Findings() =>
    [
        .. DeploymentHealth.Evaluate(Stopped, _deployment.Seen).Findings
            .Select(finding => $"{finding.Message.Code} {finding.Level} {finding.Action}"),
    ];
}
