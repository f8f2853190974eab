using System.Collections.Immutable;
using System.Net;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Tests.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>An update was interrupted after the check: the state has the new inputs, but the old pod runs.</summary>
public sealed partial class DataCheckTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:DataCheck::cache-data-check");
    private readonly FakeKubernetes _cluster = new();
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;
    private string _info = "aof_enabled:1\naof_last_write_status:ok\ndb0:keys=5";
    private bool _persists = true;

    public DataCheckTests()
    {
        _cluster.Agent = (_, _) => FakeKubernetes.Reporting($"role:master\n{_info}\n");
        _provider = _cluster.ProviderAfterPreflight(_engine, Bags.Preflight());
        Runs("old");
        var pod = _cluster.Add("Pod", "cache-0");
        pod["spec"] = JsonNode.Parse("""{ "containers": [{ "name": "redis", "image": "redis:8.8" }] }""");
        pod["status"] = JsonNode.Parse("""
            { "phase": "Running", "conditions": [{ "type": "Ready", "status": "True" }],
              "containerStatuses": [{ "name": "redis", "state": { "running": {} } }] }
            """);
    }

    [Fact]
    public async Task Check_RestartWhileANodeIsDead_IsRefusedWithTheNode()
    {
        _cluster.LoseNodeOf(_cluster.Pod("cache-0"));

        Assert.Matches("^RI5141 .*node-b.*cache-0", Assert.Single(await RefusalsAsync(Inputs())));
    }

    [Theory]
    [InlineData(HttpStatusCode.TooManyRequests, 0)]
    [InlineData(HttpStatusCode.ServiceUnavailable, 0)]
    [InlineData(HttpStatusCode.InternalServerError, 1)] // A webhook that is down would refuse the real pods too.
    public async Task Check_DryRunFails_IsOnlyRefusedIfThePodWasJudged(HttpStatusCode status, int refusals)
    {
        _cluster.Refusal = new KubeException(status, $"{status}", "no");

        Assert.Equal(refusals, (await RefusalsAsync(Inputs())).Count());
    }

    [Fact]
    public async Task Check_ServerCrashesWhileAnotherNodeIsDead_LetsTheRepairPass()
    {
        _cluster.LoseNodeOf(_cluster.AddPod("cache-1"));
        _cluster.RecordCrash("cache-0");

        Assert.Empty(await RefusalsAsync(Inputs()));
    }

    [Fact]
    public async Task Diff_UntilThePodHasRestarted_IsAnUpdate()
    {
        var interrupted = await CheckAsync(Inputs());
        Assert.True(await DiffersAsync(interrupted, await CheckAsync(interrupted)));

        Runs("new");

        Assert.False(await DiffersAsync(interrupted, await CheckAsync(interrupted)));
    }

    /// <summary>A refresh calls no check, and compares the state with itself.</summary>
    [Fact]
    public async Task Diff_RefreshAfterAForcedUpdate_FindsNoChange()
    {
        var state = await CheckAsync(Inputs());

        Assert.False(await DiffersAsync(state, state));
    }

    [Fact]
    public async Task Update_ClusterDoesNotAnswer_Fails()
    {
        var interrupted = await CheckAsync(Inputs());
        _cluster.Requested = _ => throw new IOException("nobody answers");

        var again = await CheckAsync(interrupted);

        Assert.Equal(EffectKind.Unknown, Effect.In(Assert.Single(_engine.Lines).Message)?.Kind);
        Assert.True(await DiffersAsync(interrupted, again));
        await Assert.ThrowsAsync<IOException>(() => _provider.Update(
            new UpdateRequest(s_urn, "cache", interrupted, again, TimeSpan.Zero, [], false, interrupted), default));
    }

    [Fact]
    public async Task Check_AllowedLoss_IsAnEffect()
    {
        _persists = false;

        await CheckAsync(Inputs(), "always");

        var effect = Effect.In(Assert.Single(_engine.Lines).Message)!;
        Assert.Equal(EffectKind.DataLoss, effect.Kind);
        Assert.StartsWith("cache-0 must restart, and 5 keys", effect.Text);
    }

    [Theory]
    [InlineData(VolumeFaultKind.PvcTerminating, "kubectl patch pv pv-cache-data")]
    [InlineData(VolumeFaultKind.PvcMissing, "PVC cache-data no longer exists")]
    [InlineData(VolumeFaultKind.PvcReplaced, "PVC cache-data was deleted and created again")]
    [InlineData(VolumeFaultKind.VolumeTerminating, "PersistentVolume pv-cache-data of PVC cache-data is being deleted")]
    [InlineData(VolumeFaultKind.VolumeMissing, "the PersistentVolume of PVC cache-data no longer exists")]
    public async Task Check_VolumeWasDeleted_IsRefusedDespiteReplicasAndConsent(VolumeFaultKind kind, string text)
    {
        _cluster.Mount("cache-0", "cache-data");
        _cluster.Break("cache-data", kind);
        var inputs = Inputs().WithSpec("allowDataLoss", new("always")).WithSpec("hasReplicas", new(true));

        var refusal = Assert.Single(await RefusalsAsync(inputs));

        Assert.StartsWith("RI4911 cache-0: The pod has to restart", refusal);
        Assert.Contains(text, refusal);
    }

    [Fact]
    public async Task Check_LogPvcOfZookeeperIsBeingDeleted_IsRefused()
    {
        _cluster.Pod("cache-0")["spec"]!["containers"]![0]!["name"] = "zookeeper";
        _cluster.Mount("cache-0", "log-cache-0", volume: "log");
        _cluster.Break("log-cache-0", VolumeFaultKind.PvcTerminating);

        Assert.StartsWith("RI4911 ", Assert.Single(await RefusalsAsync(Inputs())));
    }

    /// <summary>The way out of the refusal ends with such a pod.</summary>
    [Fact]
    public async Task Check_PodWaitsForItsMissingPvc_IsAccepted()
    {
        _cluster.Mount("cache-0", "cache-data");
        _cluster.Break("cache-data", VolumeFaultKind.PvcMissing);
        _cluster.Pod("cache-0")["spec"]!.AsObject().Remove("nodeName");

        Assert.Empty(await RefusalsAsync(Inputs()));
    }

    [Theory]
    [InlineData("PersistentVolume", 0)]
    [InlineData("PersistentVolumeClaim", 1)]
    public async Task Check_NoPermissionToRead_IsUnknownOnlyForThePvc(string kind, int warnings)
    {
        _cluster.Mount("cache-0", "cache-data");
        _cluster.Forbidden = [kind];

        await CheckAsync(Inputs());

        Assert.Equal(warnings, _engine.Unchecked.Count());
    }

    [Fact]
    public async Task Update_PvcIsDeletedAfterTheFirstLook_IsRefused()
    {
        _cluster.Mount("cache-0", "cache-data");
        var inputs = await CheckAsync(Inputs());
        DuringTheDryRun(() => _cluster.Break("cache-data", VolumeFaultKind.PvcTerminating));

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(inputs));

        Assert.StartsWith("RI4911 ", refused.Message);
    }

    [Fact]
    public async Task Update_EmptyServerGetsKeysAfterTheFirstLook_NeedsConsent()
    {
        _info = "aof_enabled:1\naof_last_write_status:err";
        var inputs = await CheckAsync(Inputs());
        DuringTheDryRun(() => _info += "\ndb0:keys=5");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(inputs));

        Assert.StartsWith("RI4801 ", refused.Message);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("change-00000000", false)]
    [InlineData("always", true)]
    public async Task Update_AnyChange_TellsTheRolloutWhetherALossIsAllowed(string allowed, bool expected)
    {
        var outputs = (await UpdateAsync(await CheckAsync(Inputs(), allowed))).Outputs!;

        Assert.Equal(new PropertyValue(expected), outputs["allowsLoss"]);
    }

    [Fact]
    public async Task Update_CodeOfTheRefusalIsAllowed_TellsTheRollout()
    {
        _persists = false;
        var code = Assert.Single(await RefusalsAsync(Inputs())).Split(' ').First(word => word.StartsWith("change-"));

        var outputs = (await UpdateAsync(await CheckAsync(Inputs(), code))).Outputs!;

        Assert.Equal(new PropertyValue(true), outputs["allowsLoss"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_PodHasAnotherFolderAndTheTemplateChanges_NeedsConsent(bool isRunning)
    {
        var pod = _cluster.Pod("cache-0");
        pod["spec"]!["containers"]![0]!["volumeMounts"] =
            JsonNode.Parse("""[{ "name": "data", "mountPath": "/data", "subPath": "other" }]""");
        if (!isRunning)
        {
            pod["status"] = JsonNode.Parse("""
                { "phase": "Running", "startTime": "2026-01-01T10:00:00Z",
                  "conditions": [{ "type": "Ready", "status": "False", "lastTransitionTime": "2026-01-01T11:00:00Z" }] }
                """);
        }

        var refusal = Assert.Single(await RefusalsAsync(Inputs()));

        Assert.StartsWith("RI4801 ", refusal);
        Assert.Contains("in another place than the next pod reads", refusal);
    }

    [Fact]
    public async Task Check_AofIsOnAnAddedEmptyDir_NeedsConsent()
    {
        var spec = _cluster.Pod("cache-0")["spec"]!;
        spec["volumes"] = JsonNode.Parse("""[{ "name": "aof", "emptyDir": {} }]""");
        spec["containers"]![0]!["volumeMounts"] =
            JsonNode.Parse("""[{ "name": "aof", "mountPath": "/data/appendonlydir" }]""");

        Assert.StartsWith("RI4801 ", Assert.Single(await RefusalsAsync(Inputs())));
    }

    [Fact]
    public async Task Check_PodsAndVolumesAreGone_SaysThatItStartsEmpty()
    {
        _cluster.Objects.Clear();

        await CheckAsync(Inputs());

        Assert.EndsWith("starts empty [effect: data]", Assert.Single(_engine.Lines).Message);
    }

    /// <summary>The last update has removed the annotation with which kubectl had requested a restart.</summary>
    [Fact]
    public async Task Check_ConsentedRestartHasNotHappened_WithdrawsTheConsent()
    {
        _persists = false;
        _cluster.Pod("cache-0")["metadata"]!["uid"] = "first";
        var code = Assert.Single(await RefusalsAsync(Inputs())).Split(' ').First(word => word.StartsWith("change-"));
        var consented = await CheckAsync(Inputs(), code);
        Runs("new");

        var next = await CheckAsync(consented, code);

        Assert.Equal(["first"], consented.Read<string[]>("restarts")!);
        Assert.Empty(next.Read<string[]>("restarts")!);
        Assert.NotEqual(consented.Text("change"), next.Text("change"));
    }

    private Task<UpdateResponse> UpdateAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        _provider.Update(new UpdateRequest(s_urn, "cache", inputs, inputs, TimeSpan.Zero, [], false, inputs), default);

    private async Task<IEnumerable<string>> RefusalsAsync(ImmutableDictionary<string, PropertyValue> inputs)
    {
        var answer = await _provider.Check(new CheckRequest(s_urn, Inputs(), inputs, []), default);
        return answer.Failures!.Select(failure => failure.Reason);
    }

    private void DuringTheDryRun(Action change) => _cluster.Requested = request =>
    {
        if (request.Verb == "dry-run")
            change();
    };

    private void Runs(string digest) => _cluster.Add("StatefulSet", "cache")["metadata"]!["annotations"] =
        new JsonObject { [TemplateAnnotation.Key] = digest };

    private async Task<ImmutableDictionary<string, PropertyValue>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, string allowed = "")
    {
        var answer = await _provider.Check(
            new CheckRequest(s_urn, old, Inputs().WithSpec("allowDataLoss", new(allowed)), []), default);
        Assert.Empty(answer.Failures!.Select(failure => failure.Reason));
        return answer.Inputs!.ToImmutableDictionary();
    }

    private async Task<bool> DiffersAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs) =>
        (await _provider.Diff(new DiffRequest(s_urn, "cache", old, inputs, [], old), default)).Changes is true;

    private ImmutableDictionary<string, PropertyValue> Inputs() => Bags.Of(
        ("spec", InputValues.Write(new DataCheckSpec("redis:8.8", MemoryLimit: 0)
        {
            Subject = "cache",
            Pods = "app.kubernetes.io/instance=cache",
            Persists = _persists,
        })),
        ("kubernetes", Bags.Deployment()), ("workloads", Bags.Map(("cache", new("new")))),
        ("template", Bags.Map(("spec", Bags.Map(
            ("containers", Bags.List(Bags.Map(("name", new("redis")), ("image", new("redis:8.8"))))))))));
}
