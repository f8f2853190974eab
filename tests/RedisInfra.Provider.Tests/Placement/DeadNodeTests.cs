using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Storage;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Tests.Storage;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;
using static RedisInfra.Provider.Tests.Harness.TopologyBags;

namespace RedisInfra.Provider.Tests.Placement;

/// <summary>A change that needs a pod of a dead node is refused with the node's name, and no step waits.</summary>
public sealed class DeadNodeTests
{
    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly ProviderEnvironment _environment;
    private readonly RedisInfraProvider _provider;

    public DeadNodeTests()
    {
        _environment = _cluster.Environment();
        _provider = new(_engine, _environment);
    }

    [Fact]
    public async Task Preflight_AbsentPods_KeepsTheSpreadOfSentinels()
    {
        LoseNodeOf("cache-1", "other-1");
        var declaration = new Declaration([new(Kinds.StatefulSet, "cache"), new(Kinds.StatefulSet, "cache-sentinel")]);
        var declared = Bags.Declare(new PreflightSpec { Sentinels = new SpreadNeed("Sentinels", 3, "") })
            .SetItem(Declaration.InputName, InputValues.Write(declaration));
        var old = declared.SetItem("requirableKeys", PropertyValues.Texts([Place.NodeLabel]));

        var inputs = await RequirableKeys.AddAsync(_environment, old, declared, default);

        Assert.Equal(Place.NodeLabel, Assert.Single(inputs.Read<string[]>("requirableKeys")!));
    }

    [Fact]
    public async Task Preflight_UserMayNotListNodes_KeepsTheSpreadOfSentinels()
    {
        _cluster.Forbidden = [Kinds.Node];
        var declared = Bags.Declare(new PreflightSpec { Sentinels = new SpreadNeed("Sentinels", 3, "") });
        var old = declared.SetItem("requirableKeys", PropertyValues.Texts([Place.NodeLabel]));

        var inputs = await RequirableKeys.AddAsync(_environment, old, declared, default);

        Assert.Equal(Place.NodeLabel, Assert.Single(inputs.Read<string[]>("requirableKeys")!));
    }

    [Theory]
    [InlineData("fewer shards", "cache-0-1")]
    [InlineData("more replicas", "cache-0-1")]
    [InlineData("more shards without a master", "cache-0-0")]
    [InlineData("more members", "cache-1")]
    [InlineData("fewer members", "cache-sentinel-1")]
    [InlineData("more voters", "cache-1")]
    [InlineData("another ring", "cache-0")]
    public async Task Drain_ChangeNeedsAnAbsentPod_IsRefusedInThePreviewAndInTheUpdate(string change, string pod)
    {
        LoseNodeOf(pod);
        if (change == "more shards without a master")
            LoseNodeOf(Shards(3).Pods);
        var (old, declared) = Inputs(change);

        foreach (var isPreview in (bool[])[true, false])
        {
            var refusal = await Assert.ThrowsAsync<DiagnosticException>(
                () => UpdateAsync(Drain, old, declared, isPreview));

            Assert.Matches($"^RI5141 .*Node node-b isn't ready.*{pod}.*replace-node node-b", refusal.Message);
        }
    }

    [Fact]
    public void NeededToResize_NewShard_NeedsNoPodOfAnotherShard()
    {
        AbsentPod[] absent = [new("cache-0-1", "node-b", Absence.NodeNotReady) { StatefulSet = "cache-0" }];

        Assert.Empty(absent.NeededToResize([.. Shards(3).Pods], [.. Shards(4).Pods]));
    }

    [Theory]
    [InlineData(Absence.NodeNotReady, true)]
    [InlineData(Absence.VolumeOnNode, false)]
    public void NeededToResize_LeavingPod_IsOnlyNeededIfItMayRun(Absence reason, bool isNeeded)
    {
        AbsentPod[] absent = [new("cache-2", "node-b", reason)];

        Assert.Equal(isNeeded, absent.NeededToResize([.. Set(3).Pods], [.. Set(2).Pods]).Count > 0);
    }

    [Fact]
    public async Task Volumes_PvcOfAnAbsentPodGrows_IsRefused()
    {
        var urn = new Urn("urn:pulumi:dev::redis::redisinfra:index:Volumes::cache");
        LoseNodeOf("cache-0");
        _cluster.Mount("cache-0", "data-cache-0");
        _cluster.AddDefaultStorageClass();
        static ImmutableDictionary<string, PropertyValue> Sized(string size) =>
            Bags.Declare(new VolumesSpec("cache", ["cache-0"], [new("data", size, null)]));

        var check = await _provider.Check(new CheckRequest(urn, Sized("1Gi"), Sized("2Gi"), []), default);
        await Assert.ThrowsAsync<DiagnosticException>(
            () => UpdateAsync(urn, Sized("1Gi"), Sized("2Gi"), isPreview: false));

        Assert.StartsWith("RI5141 ", Assert.Single(check.Failures!).Reason);
        Assert.DoesNotContain(_cluster.Requests, request => request.Verb is "patch" or "delete");
    }

    [Theory]
    [InlineData("FailureTarget", true)]
    [InlineData("Suspended", false)]
    public async Task BackupCheck_JobWithAnAbsentPod_IsOnlyDeletedOnceItHasAResult(string condition, bool isDeleted)
    {
        var job = _cluster.Add("Job", "cache-backup-1");
        job["metadata"]!["ownerReferences"] = JsonNode.Parse("""[{ "kind": "CronJob", "name": "cache-backup" }]""");
        job["status"] = JsonNode.Parse($$"""{ "conditions": [{ "type": "{{condition}}", "status": "True" }] }""");
        LoseNodeOf("cache-backup-1-x");
        var metadata = _cluster.Pod("cache-backup-1-x")["metadata"]!;
        metadata["ownerReferences"]![0]!["kind"] = "Job";
        metadata["labels"] = new JsonObject { ["a"] = "b" };
        var inputs = BackupInputs();

        await UpdateAsync(
            new("urn:pulumi:dev::redis::redisinfra:index:BackupCheck::cache"), inputs, inputs, isPreview: false);

        Assert.Equal(isDeleted, !_cluster.Objects.ContainsKey("Job prod/cache-backup-1"));
    }

    [Fact]
    public async Task Guard_NodeDiesDuringTheWork_StopsTheWorkAndSaysWhatWasDone()
    {
        var settings = new KubernetesSettings("prod", null, null, null, KeepsPvcs: true);
        var nodes = new NodeGuard(_environment with { Time = new HastyTime() }, settings, "cache");
        Task WorkAsync(CancellationToken stop)
        {
            LoseNodeOf("cache-0");
            return Task.Delay(TimeSpan.FromMinutes(1), stop);
        }

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(
            () => nodes.GuardAsync(_ => true, WorkAsync, () => "Half is done.", CancellationToken.None));

        Assert.StartsWith("RI5142 cache: Node node-b isn't ready, and has cache-0. Half is done.", stopped.Message);
    }

    private static (ImmutableDictionary<string, PropertyValue> Old, ImmutableDictionary<string, PropertyValue> New)
        Inputs(string change) => change switch
        {
            "fewer shards" => (Create(Shards(4)), Create(Shards(3))),
            "more replicas" => (Create(Shards(3)), Create(Shards(3, replicas: 2))),
            "more shards without a master" => (Create(Shards(3)), Create(Shards(4))),
            "more members" => (Create(Set(2)), Create(Set(3))),
            "fewer members" => (Create(Set(3)), Create(Set(2))),
            "more voters" => (Create(Ensemble(3)), Create(Ensemble(5))),
            _ => (Create(Pool(RingHash.Murmur)), Create(Pool(RingHash.Fnv1aBits64))),
        };

    private void LoseNodeOf(params IEnumerable<string> pods)
    {
        foreach (var pod in pods)
            _cluster.LoseNodeOf(_cluster.AddPod(pod));
    }

    private static ClusterSpec Shards(int count, int replicas = 1) => TopologyBags.Cluster(count, replicas);

    private static PoolSpec Pool(RingHash hash) => new(
        "cache/alpha", [new("cache-0", "cache-0.cache-shards", 6379, 1)], hash, RingDistribution.Ketama,
        RingChangePolicy.Move, "app=cache");

    private static ImmutableDictionary<string, PropertyValue> BackupInputs()
    {
        var settings = new BackupSettings(
            "prod/cache", BackupTopology.Cluster, [new("0", "a", 6379)], "redis:8.2", "target:b/cache", new(Last: 1));
        var variable = Bags.Map(("name", new(BackupLayout.Settings)), ("value", new(Document.Write(settings))));
        var template = Bags.Map(
            ("metadata", Bags.Map(("labels", Bags.Map(("a", new("b")))))),
            ("spec", Bags.Map(("containers", Bags.List(Bags.Map(("env", Bags.List(variable))))))));
        var spec = new BackupCheckSpec("cache-backup", settings, "app.kubernetes.io/instance=cache");
        return Bags.Declare(spec, Bags.Deployment()).Add("job", Bags.Map(("template", template)));
    }

    private Task UpdateAsync(
        Urn urn, ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> declared,
        bool isPreview) => _provider.Update(
        new UpdateRequest(urn, "prod/cache", old, declared, TimeSpan.Zero, [], isPreview, old), CancellationToken.None);
}
