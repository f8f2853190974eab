using System.Collections.Immutable;
using System.Text.Json.Nodes;
using k8s.Models;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed partial class RolloutTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:Rollout::cache-rollout");
    private static readonly RolloutSpec s_spec =
        new("cache", "app.kubernetes.io/instance=cache", ["cache-0", "cache-1"], MaxUnavailable: 1);

    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly List<string> _restarted = [];
    private readonly RedisInfraProvider _provider;

    /// <summary>Pods whose master has other data than they.</summary>
    private readonly HashSet<string> _lastCopies = [];

    private ImmutableDictionary<string, PropertyValue> _outputs = Inputs("1");

    public RolloutTests()
    {
        _cluster.Agent = (pod, _) => FakeKubernetes.Reporting(Answer(pod));
        foreach (var pod in (string[])["cache-0-0", "cache-0-1", "cache-1-0", "cache-1-1"])
            PutPod(pod, "old");

        PutSet("cache-0", "new");
        PutSet("cache-1", "new");
        _cluster.Deleted = pod =>
        {
            _restarted.Add(pod.Name);
            PutPod(pod.Name, "new");
        };
        _provider = _cluster.Provider(_engine, new HastyTime());
    }

    [Fact]
    public async Task Update_ChangedTemplates_RestartsReplicasBeforeTheirMaster()
    {
        await UpdateAsync();

        Assert.Equal(["cache-0-0", "cache-0-1", "cache-1-1", "cache-1-0"], _restarted);
        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("4 pods restarted, one after another, in "));
    }

    [Fact]
    public async Task Update_ControllerNeverSeesTheChange_FailsAndRestartsNothing()
    {
        _cluster.Objects["StatefulSet prod/cache-1"]["metadata"]!["generation"] = 2L;

        var timeout = await Assert.ThrowsAsync<TimeoutException>(() => UpdateAsync());

        Assert.Contains("controller manager", timeout.Message);
        Assert.Empty(_restarted);
    }

    [Fact]
    public async Task Update_PodThatDoesntBecomeReady_StopsAndTheNextOneContinues()
    {
        _cluster.WhyNotReady = value => (string?)value["metadata"]!["name"] == "cache-0-1"
            ? new ReadinessException("ImagePullBackOff", [], isTimeout: false, value) : null;

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.StartsWith("RI4670 restart of \"cache\": ", stopped.Message);
        Assert.Contains("Restarted: cache-0-0. Not restarted: cache-1-1, cache-1-0.", stopped.Message);
        Assert.Equal(["cache-0-0", "cache-0-1"], _restarted);

        _cluster.WhyNotReady = _ => null;
        await UpdateAsync();

        Assert.Equal(["cache-0-0", "cache-0-1", "cache-1-1", "cache-1-0"], _restarted);
    }

    /// <summary>It may be a replica whose master has failed, with the last copy of the data.</summary>
    [Fact]
    public async Task Update_PodThatFailsMeanwhile_IsNotDeleted()
    {
        _cluster.Deleted += _ => _cluster.Pod("cache-1-1")["status"]!["conditions"] = new JsonArray();
        _cluster.WhyNotReady = value => PodDiagnosis.IsReady(value.As<V1Pod>())
            ? null : new ReadinessException("no link", [], isTimeout: true, value);

        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Equal(["cache-0-0"], _restarted);
    }

    /// <summary>The servers have no persistence. In a failed cluster, such a replica is even ready.</summary>
    [Theory]
    [InlineData("False", "none")]
    [InlineData("True", "cache-0-0, cache-0-1")]
    public async Task Update_ReplicaWithTheLastCopyInMemory_IsNotDeleted_AndTheNextOneContinues(
        string isReady, string restarted)
    {
        _lastCopies.Add("cache-1-1");
        _cluster.Pod("cache-1-1")["status"]!["conditions"]![0]!["status"] = isReady;

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.StartsWith("RI4671 cache-1-1: ", stopped.Message);
        Assert.Contains($"Restarted: {restarted}. Not restarted: cache-1-1, ", stopped.Message);
        Assert.DoesNotContain("cache-1-1", _restarted);

        _lastCopies.Clear();
        await UpdateAsync();

        Assert.Equal(4, _restarted.Count);
    }

    [Fact]
    public async Task Update_TheOnlyCopyIsDeletedWhileItIsAsked_KeepsTheMaster()
    {
        _cluster.Agent = (pod, _) =>
        {
            if (_restarted.Contains(pod))
                _cluster.Objects[$"Pod prod/{pod}"]["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z";
            return FakeKubernetes.Reporting(Answer(pod));
        };

        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Equal(["cache-0-0"], _restarted);
    }

    [Fact]
    public async Task Update_ADrainTakesTheCopyAfterTheLastLook_KeepsTheMaster()
    {
        _cluster.Deleted += _ => _cluster.AllowsEvictions = false;

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Contains("PodDisruptionBudget allows no eviction", stopped.Message);
        Assert.Equal(["cache-0-0"], _restarted);
    }

    [Fact]
    public async Task Update_PodWithoutTheContainerOfAServer_IsNotDeleted()
    {
        _cluster.Pod("cache-0-0")["spec"]!["containers"]![0]!["name"] = "renamed";

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Contains("it has no container with one of the names", stopped.Message);
        Assert.Empty(_restarted);
    }

    [Fact]
    public async Task Update_PodThatNeverStops_RestartsNoOther_AndSaysSo()
    {
        _cluster.Pod("cache-0-1")["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z";

        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Empty(_restarted);
        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("cache-0-1 was deleted, but isn't replaced"));
    }

    [Fact]
    public async Task Preview_NamesThePodsInTheirOrder()
    {
        PutSet("cache-0", "old");
        PutSet("cache-1", "old");
        PutAppliedDigest("cache-0", "same");
        PutAppliedDigest("cache-1", "1");

        await UpdateAsync(preview: true);

        Assert.Contains(_engine.Lines, line => line.Message == "restart order: cache-1-1, cache-1-0 (master); "
            + "one after another, in about 42 s plus the time to load the data [effect: restart]");
        Assert.Empty(_restarted);
    }

    [Fact]
    public async Task Preview_StatefulSetAlsoShrinks_LeavesOutThePodsThatAreRemoved()
    {
        PutSet("cache-0", "old");
        PutSet("cache-1", "old");
        PutAppliedDigest("cache-0", "same");
        PutAppliedDigest("cache-1", "1");

        await UpdateAsync(preview: true, Inputs("2", Shrinking("cache-1")));

        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("restart order: cache-1-0 (master); "));
    }

    [Fact]
    public async Task Preview_AnInterruptedChangeIsReverted_NamesThePodsThatHaveIt()
    {
        PutSet("cache-0", "old");
        PutAppliedDigest("cache-0", "interrupted");

        await UpdateAsync(preview: true);

        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("restart order: cache-0-0, cache-0-1 (master)"));
    }

    [Fact]
    public async Task Preview_PodsHaveTheDeclaredTemplateButTheStateDoesNot_NamesNoPod()
    {
        PutSet("cache-0", "old");
        PutSet("cache-1", "old");
        PutAppliedDigest("cache-0", "same");
        PutAppliedDigest("cache-1", "2");

        await UpdateAsync(preview: true);

        Assert.DoesNotContain(_engine.Lines, line => line.Message.Contains("restart order"));
    }

    [Fact]
    public async Task Preview_RolesCantBeAsked_Warns()
    {
        _cluster.Agent = (_, _) => throw new IOException("no route");

        await UpdateAsync(preview: true);

        Assert.Contains(": no route", Assert.Single(_engine.Unchecked));
    }

    /// <summary>An interrupted update, or a template that somebody has changed.</summary>
    [Fact]
    public async Task Diff_PodsWithAnotherTemplate_IsAnUpdate()
    {
        Assert.True((await DiffAsync()).Changes);

        await UpdateAsync();

        Assert.False((await DiffAsync()).Changes);
    }

    /// <summary>A transform has removed the field if Pulumi has left the StatefulSet as it is now.</summary>
    [Theory]
    [InlineData(1, "cache-0-0 cache-0-1 cache-1-1 cache-1-0")]
    [InlineData(0, "cache-0-0 cache-0-1")]
    public async Task Update_DeclaredFieldIsMissingInTheTemplate_RestartsUnlessThatIsAnEdit(int applied, string pods)
    {
        PutAppliedDigest("cache-1", "2");
        _cluster.Objects["StatefulSet prod/cache-1"]["metadata"]!["managedFields"] = JsonNode.Parse("""
            [{ "fieldsV1": { "f:metadata": { "f:annotations": { "f:redisinfra.io/template": {} } } } }]
            """);
        _cluster.Objects["StatefulSet prod/cache-1"]["spec"]!["updateStrategy"] =
            new JsonObject { ["type"] = "OnDelete" };
        var template = new JsonObject { ["spec"] = _cluster.Pod("cache-1-1")["spec"]!.DeepClone() };

        await UpdateAsync(inputs: Inputs("2")
            .Add("template", InputValues.Write(template)).Add("generations", Bags.Map(("cache-1", new(applied)))));

        Assert.Equal(pods.Split(' '), _restarted);
    }

    private string Answer(string pod)
    {
        var role = pod is "cache-0-1" or "cache-1-0" ? "master" : "slave";
        return $"role:{role}\nslave0:port=6379\nmaster_replid:{(_lastCopies.Contains(pod) ? pod : pod[..7])}\n"
            + "db0:keys=1\n";
    }

    private Task<DiffResponse> DiffAsync() => _provider.Diff(
        new DiffRequest(s_urn, "prod/cache", _outputs, Inputs("2"), [], Inputs("2")), CancellationToken.None);

    private async Task UpdateAsync(bool preview = false, ImmutableDictionary<string, PropertyValue>? inputs = null)
    {
        var response = await _provider.Update(
            new(s_urn, "prod/cache", _outputs, inputs ?? Inputs("2"), TimeSpan.Zero, [], preview, Inputs("1")),
            CancellationToken.None);
        if (!preview)
            _outputs = response.Outputs!.ToImmutableDictionary();
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(string digest, RolloutSpec? spec = null) =>
        Bags.Declare(spec ?? s_spec).Add("workloads", Bags.Map(("cache-0", new("same")), ("cache-1", new(digest))));

    private static RolloutSpec Shrinking(string set) =>
        s_spec with { Sizes = new Dictionary<string, int> { [set] = 1 } };

    private void PutSet(string name, string revision) => _cluster.Objects[$"StatefulSet prod/{name}"] =
        JsonNode.Parse($$$"""
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"{{{name}}}","namespace":"prod","generation":1,
        "labels":{"app.kubernetes.io/instance":"cache"},"uid":"{{{name}}}"},"spec":{"replicas":2},
        "status":{"observedGeneration":1,"updateRevision":"{{{revision}}}","readyReplicas":2} }
        """)!.AsObject();

    private void PutAppliedDigest(string set, string digest) =>
        _cluster.Objects[$"StatefulSet prod/{set}"]["metadata"]!["annotations"] =
            new JsonObject { [TemplateAnnotation.Key] = digest };

    private void PutPod(string name, string revision) => _cluster.Objects[$"Pod prod/{name}"] = JsonNode.Parse($$$"""
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"{{{name}}}","namespace":"prod","uid":"{{{Guid.NewGuid()}}}",
        "labels":{"controller-revision-hash":"{{{revision}}}","app.kubernetes.io/instance":"cache"},
        "ownerReferences":[{"kind":"StatefulSet","name":"{{{name[..^2]}}}"}]},
        "spec":{"containers":[{"name":"redis"}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}],
        "containerStatuses":[{"name":"redis","state":{"running":{} } }]} }
        """)!.AsObject();
}
