using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Tests.Health;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public class ManualRestartTests
{
    private const string MasterInfo = "role:master\nslave0:ip=10.0.0.1,port=6379,state=online,offset=1,lag=0";

    private readonly TestDeployment _cache = new(replicas: 3);

    [Fact]
    public void Plan_AllPods_BeginsWithBrokenPodsAndEndsWithTheMaster()
    {
        _cache.ChangePod(0, pod => pod with { IsReady = false });
        _cache.ChangePod(2, pod => pod with { Agent = TestDeployment.Reply(new() { Info = MasterInfo }) });

        Assert.Equal(["cache-0", "cache-1", "cache-2 (master)"], Plan().Select(pod => $"{pod}"));
    }

    [Fact]
    public void Plan_ReplicaWaitsForABrokenMaster_BeginsWithTheMaster()
    {
        var replica = TestDeployment.Reply(new() { Info = "role:slave" });
        _cache.ChangePod(0, pod => pod with { IsReady = false });
        _cache.ChangePod(1, pod => pod with { IsReady = false, Agent = replica });

        Assert.Equal(["cache-0", "cache-1", "cache-2"], Plan().Select(pod => pod.Name));
    }

    [Fact]
    public void Plan_Proxy_OnlyRestartsIfItIsNamed()
    {
        _cache.ChangePod(0, pod => pod with { Container = "haproxy" });

        Assert.DoesNotContain(Plan(), pod => pod.Name == "cache-0");
        Assert.Single(Plan("cache-0"));
    }

    [Fact]
    public void Plan_PodsThatAreNotDeclared_RefusesEach()
    {
        _cache.AddPod(_cache.Pod(7));

        var refusal = Assert.Throws<DiagnosticException>(() => Plan("cache-7", "cache-0", "other"));

        Assert.Equal(["cache-7", "other"], refusal.Diagnostics.Select(finding => finding.Where));
    }

    [Fact]
    public void FindObstacles_BrokenPod_OnlyLetsThatPodRestart()
    {
        var plannedWhileReady = Plan("cache-0")[0];
        _cache.ChangePod(0, pod => pod with { IsReady = false });

        Assert.Empty(ObstaclesOf(Plan("cache-0")[0]));
        Assert.NotEmpty(ObstaclesOf(Plan("cache-1")[0]));
        Assert.NotEmpty(ObstaclesOf(plannedWhileReady));
    }

    [Fact]
    public void FindObstacles_BrokenPodHasRecoveredAndAnotherHasFailed_Waits()
    {
        _cache.ChangePod(1, pod => pod with { IsReady = false });

        Assert.NotEmpty(ObstaclesOf(new RolloutPod("cache-0", 0, IsReady: false, IsMaster: false)));
    }

    [Fact]
    public void FindObstacles_RisksForTheData_AlsoKeepABrokenPod()
    {
        _cache.ChangePod(0, pod => pod with { IsReady = false });
        DiagnosticDescriptor[] risks =
        [
            HealthErrors.ReplicaDiffers, HealthErrors.VolumeDeleted, HealthErrors.FilesLost, HealthErrors.ObjectChanged,
            HealthErrors.ServerUnchecked, HealthErrors.NodeNotReady, SecurityErrors.ManualChange,
        ];
        var findings = risks.Append(BackupErrors.ScheduleFailing)
            .Select(error => new Finding(HealthLevel.AtRisk, error.At("cache")));

        var obstacles = ManualRestart.FindObstacles("cache", _cache.Seen, findings, Plan()[0]);

        Assert.Equal(risks.Select(risk => risk.Code), obstacles.Select(obstacle => obstacle.Code));
    }

    [Fact]
    public void FindObstacles_MemoryLimitWasLowered_AllowsTheRestartThatIsAdvised()
    {
        Finding[] findings = [new(HealthLevel.AtRisk, HealthErrors.MemoryGuardInsufficient.At("cache-0"))];

        Assert.Empty(ManualRestart.FindObstacles("cache", _cache.Seen, findings, Plan()[0]));
    }

    [Theory]
    [InlineData("uid-0", true, false)]
    [InlineData("new", false, false)]
    [InlineData("new", true, true)]
    public void IsReplaced_Always_NeedsANewPodThatIsReady(string uid, bool isReady, bool expected)
    {
        var before = _cache.Seen;
        _cache.ChangePod(0, pod => pod with { Uid = uid, IsReady = isReady });

        Assert.Equal(expected, ManualRestart.IsReplaced(before.Pods[0], before, _cache.Seen));
    }

    [Fact]
    public void FindOutages_Masters_NamesThoseWithoutAReplica()
    {
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Master(keys: 1) });
        _cache.ChangePod(1, pod => pod with { Agent = TestDeployment.Reply(new() { Info = MasterInfo }) });

        Assert.Equal(["cache-0"], ManualRestart.FindOutages(_cache.Seen, Plan()));
    }

    private RolloutPod[] Plan(params string[] names) => [.. ManualRestart.Plan(_cache.Declared, _cache.Seen, names)];

    private IReadOnlyList<Diagnostic> ObstaclesOf(RolloutPod next) =>
        ManualRestart.FindObstacles("cache", _cache.Seen, _cache.Evaluate().Findings, next);
}
