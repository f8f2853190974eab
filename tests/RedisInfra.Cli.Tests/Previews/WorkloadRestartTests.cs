using System.Text.Json.Nodes;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Tests;

namespace RedisInfra.Cli.Tests.Previews;

/// <summary>Restarts that no setting causes. The workload "cache" has one pod, which has five keys.</summary>
public sealed class WorkloadRestartTests
{
    private const string Component = "urn:pulumi:dev::shop::redisinfra:index:RedisStandalone";
    private const string Plain = "{'metadata':{'labels':{'app':'cache'}},'spec':{}}";
    private const string Labelled = "{'metadata':{'labels':{'app':'cache','team':'shop'}},'spec':{}}";
    private const string Pinned = "{'metadata':{'labels':{'app':'cache'}},'spec':{'hostname':'a'}}";
    private const string Tolerant = "{'metadata':{'labels':{'app':'cache'}},'spec':{'tolerations':[{'key':'spot'}]}}";
    private const string Restarted =
        "{'metadata':{'labels':{'app':'cache'},'annotations':{'kubectl.kubernetes.io/restartedAt':'now'}},'spec':{}}";

    /// <summary>What kubectl owns, as far as the live template has it.</summary>
    private const string KubectlFields = "{'f:spec':{'f:template':{'f:spec':{'f:tolerations':{}},"
        + "'f:metadata':{'f:annotations':{'f:kubectl.kubernetes.io/restartedAt':{}}}}}}";

    private readonly FakeKubernetes _cluster = new();
    private readonly JsonArray _steps = [];

    public WorkloadRestartTests()
    {
        _cluster.AddPod("cache-0");
        _cluster.Agent = (_, _) => FakeKubernetes.Reporting("role:master\ndb0:keys=5\n");
    }

    [Theory]
    [InlineData(Plain, Plain, "update", Plain, Pinned, "hostname")] // A transform is added,
    [InlineData(Plain, Pinned, "same", Pinned, Pinned, "hostname")] // hasn't reached the pod,
    [InlineData(Plain, Pinned, "update", Pinned, Plain, null)] // and is removed again.
    [InlineData(Pinned, Pinned, "update", Pinned, Plain, "hostname")]
    [InlineData(Plain, Plain, "update", Plain, Labelled, null)]
    [InlineData(Tolerant, Tolerant, "update", Plain, Plain, "tolerations")]
    [InlineData(Tolerant, Tolerant, "same", Plain, Plain, null)]
    [InlineData(Tolerant, Tolerant, "update", Plain, Tolerant, null)]
    [InlineData(Plain, Tolerant, "update", Plain, Plain, null)]
    [InlineData(Plain, Tolerant, "same", Plain, Plain, "tolerations")]
    [InlineData(Restarted, Restarted, "update", Plain, Plain, null)]
    public void Effects_CompareThePodWithTheTemplateAfterTheUpdate(
        string pod, string live, string op, string old, string declared, string? reason)
    {
        var effects = PreviewEffects.In(Preview(Kinds.StatefulSet, pod, live, op, old, declared));

        string[] expected = reason is null ? [] : [$"restart: cache: 1 pod restarts, because of {reason}"];
        Assert.Equal(expected, effects.Select(effect => $"{effect}"));
    }

    [Fact]
    public void Effects_RestartedAtIsRemovedFromADeployment_IsARestart()
    {
        var preview = Preview(Kinds.Deployment, Restarted, Restarted, "update", Plain, Plain);

        Assert.Equal(EffectKind.Restart, Assert.Single(PreviewEffects.In(preview)).Kind);
    }

    [Fact]
    public async Task Losses_WithoutConsent_AreRefusedWithTheCodeThatTheRolloutNames()
    {
        var refusal = Assert.Single((await LossesAsync(allowed: "")).Refusals);

        Assert.StartsWith("error: RI4801 cache: cache-0 must restart, and 5 keys", refusal);
        var ofRollout = PodDeletion.ConsentRefusal(new("cache-0", true, true, new ServerData.Stopped()), "last");
        Assert.Equal(CodeIn($"{ofRollout}"), CodeIn(refusal));
    }

    [Fact]
    public async Task Losses_OfACache_AreAnEffect()
    {
        var report = await LossesAsync(allowed: "always");

        Assert.Empty(report.Refusals);
        Assert.Equal(EffectKind.DataLoss, Assert.Single(report.Effects).Kind);
    }

    [Fact]
    public async Task Losses_ServerIsEmpty_AreNone()
    {
        _cluster.Agent = (_, _) => FakeKubernetes.Reporting("role:master\n");

        Assert.False((await LossesAsync(allowed: "")).IsRefused);
    }

    [Fact]
    public async Task Losses_ClusterDoesNotAnswer_AreUnknown()
    {
        _cluster.Requested = _ => throw new IOException("nobody answers");

        Assert.Equal(EffectKind.Unknown, Assert.Single((await LossesAsync(allowed: "")).Effects).Kind);
    }

    private Task<PreviewReport> LossesAsync(string allowed)
    {
        var spec = new DataCheckSpec("redis:8.8", MemoryLimit: 0)
        {
            Subject = "cache",
            Pods = "app.kubernetes.io/instance=cache",
            AllowDataLoss = allowed,
        };
        var inputs = FakeKubernetes.ToJson(new { spec = SpecJson.Write(spec), change = "last" });
        AddStep("same", "redisinfra:index:DataCheck", inputs.DeepClone(), inputs);
        var clusters = new Dictionary<string, KubernetesSettings> { ["cache"] = new("prod", null, null, null, true) };
        return new RestartLosses(_cluster.Environment(), clusters)
            .AddToAsync(new(), Preview(Kinds.StatefulSet, Plain, Plain, "update", Plain, Pinned), default);
    }

    private PreviewDocument Preview(string kind, string pod, string live, string op, string old, string declared)
    {
        AddStep(op, $"kubernetes:apps/v1:{kind}", Workload(old), Workload(declared));
        var found = new ObservedObject(kind, "cache", "uid", Workload(live)) { KubectlFields = [Parse(KubectlFields)] };
        var observed = new ObservedPod("cache-0", "uid", new Dictionary<string, string>())
        {
            IsOutdated = pod != live,
            Template = Parse(pod),
        };
        var document = PreviewDocument.Read(new JsonObject { ["steps"] = _steps.DeepClone() });
        return document with { Workloads = [new("cache", found, [observed])] };
    }

    private void AddStep(string op, string type, JsonNode old, JsonNode declared) => _steps.Add(new JsonObject
    {
        ["op"] = op,
        ["urn"] = $"{Component}${type}::cache-child",
        ["oldState"] = new JsonObject { ["inputs"] = old },
        ["newState"] = new JsonObject { ["inputs"] = declared, ["parent"] = $"{Component}::cache" },
    });

    private static JsonObject Workload(string template) =>
        Parse($"{{'metadata':{{'name':'cache'}},'spec':{{'replicas':1,'template':{template}}}}}");

    private static JsonObject Parse(string json) => JsonNode.Parse(json.Replace('\'', '"'))!.AsObject();

    private static string CodeIn(string text) => text.Split(' ').First(word => word.StartsWith("change-"));
}
