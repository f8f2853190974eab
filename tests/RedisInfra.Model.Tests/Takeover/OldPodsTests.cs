using RedisInfra.Contract.Servers;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Model.Tests.Takeover.Planning;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Takeover;

/// <summary>Which old pods a takeover stops, and what it says about them afterwards.</summary>
public sealed class OldPodsTests
{
    private static readonly ContainerInfo s_redis = new("redis", [new("redis", 6379, "")], ["/data"]);

    private static readonly OldServer s_master = new(new("old-0", 6379, IsPod: true), WriteFence.None)
    {
        IsMaster = true,
        Folder = "/data",
        Workload = "old",
        PodUid = "first",
    };

    private static readonly TakeoverRequest s_request = new("shop") { Target = new() { Deployment = "orders" } };

    [Theory]
    [InlineData("old", "exporter", "metrics", true)]
    [InlineData("old", "redis", null, true)]
    [InlineData("shop-redis", "istio", "http-envoy-prom", true)]
    [InlineData("worker", "application", null, false)]
    [InlineData("web", "application", "http", false)]
    [InlineData("shop-redis", "redis", "other-redis", false)]
    public void Plan_PodWithASecondContainer_IsOnlyStoppedIfThatIsASidecar(
        string workload, string image, string? port, bool isStopped)
    {
        var second = new ContainerInfo(image, port is null ? [] : [new(port, 8080, "")], []);
        var pod = Pod("old-0") with { Owner = new("StatefulSet", workload), Containers = [s_redis, second] };

        var planner = Planner(s_master, pod);

        Assert.Equal(isStopped, planner.Plan() is [{ KeepsRunning: false }]);
        Assert.Contains(isStopped ? "are stopped" : "may run more than the source", Assert.Single(planner.Notes()));
    }

    [Theory]
    [InlineData("/data/redis", false)]
    [InlineData("/database", true)]
    [InlineData(null, true)]
    public void Plan_MasterWhoseFolderIsOnNoVolume_KeepsRunning(string? folder, bool keepsRunning)
    {
        var workload = Assert.Single(Planner(s_master with { Folder = folder }, Pod("old-0")).Plan());

        Assert.Equal(keepsRunning, workload.KeepsRunning);
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public void Plan_WorkloadWithAPodOutsideTheSource_IsOnlyStoppedIfThatPodIsDown(bool isDown, int workloads) =>
        Assert.Equal(workloads, Planner(s_master, Pod("old-0"), Pod("old-1") with { IsDown = isDown }).Plan().Count);

    [Fact]
    public void RunningServers_DeploymentWasCreatedAgain_AreInItsNewPods()
    {
        var pod = new PodInfo("old-abc-x", new Dictionary<string, string> { ["pod-template-hash"] = "abc" })
        {
            Owner = new("ReplicaSet", "old-abc"),
        };

        var pods = new OldPods(RecordOf(new("Deployment", "old")), new("shop", [pod], []));

        Assert.Equal("old-abc-x", Assert.Single(pods.RunningServers).Location.Host);
        Assert.Single(pods.NotStopped);
    }

    [Fact]
    public void RollbackObstacles_DeploymentHasBegunARollout_NamesIt()
    {
        var first = Pod("old-0") with { Uid = "first", Owner = new("Deployment", "old") };
        var second = first with { Name = "old-1", Uid = "second" };
        var pods = new OldPods(RecordOf(new("Deployment", "old")), new("shop", [first, second], []));

        Assert.Contains("has further pods", Assert.Single(pods.RollbackObstacles([])));
    }

    [Theory]
    [InlineData("first", false, 0)]
    [InlineData("second", true, 0)]
    [InlineData("second", false, 1)]
    public void RollbackObstacles_MasterWasReplaced_NeedsAPvc(string uid, bool hasPvc, int obstacles)
    {
        var record = RecordOf(new("StatefulSet", "old") { Pvcs = hasPvc ? ["data"] : [] });
        var pods = new OldPods(record, new("shop", [Pod("old-0") with { Uid = uid }], []));

        Assert.Equal(obstacles, pods.RollbackObstacles([]).Count());
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void RunningServers_StoppedPod_CountsUntilItsKubeletConfirms(bool isDown, int running)
    {
        var pod = Pod("old-0") with { IsStopped = true, IsDown = isDown };
        var pods = new OldPods(RecordOf(new("StatefulSet", "old")), new("shop", [pod], []));

        Assert.Equal(running, pods.RunningServers.Count);
    }

    [Theory]
    [InlineData(true, "7", false)]
    [InlineData(false, null, false)]
    [InlineData(false, "7", true)]
    public void IncludeRemovedPods_RevertedServiceWithoutStoppedPods_MayHaveLedToWrites(
        bool hasPod, string? version, bool isDiverted)
    {
        PodInfo[] stopped = hasPod ? [Pod("old-0") with { IsStopped = true }] : [];
        var pods = new OldPods(RecordOf(new("StatefulSet", "old") { Pvcs = ["data"] }), new("shop", stopped, []));

        Assert.Equal(isDiverted, pods.IncludeRemovedPods(new("shop/old", null, version)).Diversion is not null);
    }

    [Theory]
    [InlineData(false, true, "the pod old-0")]
    [InlineData(true, false, "the Pod proxy")]
    [InlineData(true, true, null)]
    public void FindUnready_NamesAMasterOrAProxy_ButNoReplica(bool isMasterReady, bool isProxyReady, string? unready)
    {
        var record = RecordOf(new("StatefulSet", "old"));
        record.Workloads = [.. record.Workloads, new("Pod", "proxy")];
        var master = Pod("old-0") with { IsReady = isMasterReady };
        var proxy = Pod("proxy") with { Owner = null, IsReady = isProxyReady };

        Assert.Equal(unready, new OldPods(record, new("shop", [master, Pod("old-1"), proxy], [])).FindUnready());
    }

    [Theory]
    [InlineData(TakeoverStage.Copying, HealthLevel.Failing, "Run up again now")]
    [InlineData(TakeoverStage.Switching, HealthLevel.Failing, "Run up again now")]
    [InlineData(TakeoverStage.Switched, HealthLevel.Ok, "remove `takeover`")]
    [InlineData(TakeoverStage.RestartingSource, HealthLevel.Failing, "takeover rollback orders")]
    [InlineData(TakeoverStage.RollingBack, HealthLevel.Failing, "takeover rollback orders")]
    [InlineData(TakeoverStage.RolledBack, HealthLevel.Failing, "out of the stack")]
    public void Findings_AtEachStage_NameTheNextStep(TakeoverStage stage, HealthLevel level, string step)
    {
        var record = RecordOf(new("StatefulSet", "old")) with { Stage = stage };

        var finding = Assert.Single(new TakeoverProgress(s_request, record, new()).Findings(isHealthy: true));

        Assert.Equal(level, finding.Level);
        Assert.Contains(step, finding.Message.Remedy);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Findings_AfterTheSwitch_OnlyNameTheOldObjectsOfAHealthyDeployment(bool isHealthy)
    {
        var source = new SourceState { Remaining = ["StatefulSet old", "PersistentVolumeClaim data-old-0"] };
        var progress = new TakeoverProgress(s_request, RecordOf(new("StatefulSet", "old")), source);

        var advice = Assert.Single(progress.Findings(isHealthy)).Message.Remedy;

        Assert.Equal(isHealthy, advice.Contains("(StatefulSet old, PersistentVolumeClaim data-old-0)"));
    }

    [Fact]
    public void Findings_SourceHasChangedOrIsUnknown_AreNeverOk_AndOnlyADiversionNeedsConsent()
    {
        var record = RecordOf(new("StatefulSet", "old"));
        var diverted = new SourceState { Services = [new("shop/old", new("shop/old", ["old-0"], "1"))] };
        SourceState[] others =
        [
            new() { NotStopped = ["old-0"] }, new() { Writable = [s_master.Location] },
            new() { Unreachable = [s_master.Location] }, new() { Services = [new("shop/old", null)] },
        ];

        foreach (var state in others.Append(diverted))
        {
            var finding = Assert.Single(new TakeoverProgress(s_request, record, state).Findings(isHealthy: true));
            Assert.NotEqual(HealthLevel.Ok, finding.Level);
        }

        Assert.All(others, state => state.RequireConsent(s_request));
        Assert.Throws<DiagnosticException>(() => diverted.RequireConsent(s_request));
    }

    private static TakeoverRecord RecordOf(OldWorkload workload) =>
        new("old", TakeoverStage.Switched, new(WriteFence.Closed, 1), [s_master]) { Workloads = [workload] };

    private static StopPlanner Planner(OldServer master, params PodInfo[] pods) =>
        new(new([TakeoverPlannerTests.Master("old-0")], []), [master], new("shop", pods, []), []);

    private static PodInfo Pod(string name) =>
        new(name, new Dictionary<string, string>()) { Owner = new("StatefulSet", "old"), Containers = [s_redis] };
}
