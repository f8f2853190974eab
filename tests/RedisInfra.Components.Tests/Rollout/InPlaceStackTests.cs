using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>Changes that running pods are given, with kubelets that grant each resize unless they are told not to.
/// </summary>
[Trait("Category", "Default")]
public sealed class InPlaceStackTests
{
    private const string Larger = "resources: { memory: 1Gi, cpu: 500m }";
    private const string RestartInstead = $"pod: {{ annotations: {{ {TemplateAnnotation.RestartKey}: first }} }}";

    private readonly HashSet<string> _withoutRoom = [];
    private FakeStack _stack = null!;

    /// <summary>The pods whose agents were given a larger budget.</summary>
    private List<string> Raised =>
        [.. _stack.Cluster.Requests.Where(request => request.Body is AgentCall.GrowMemory).Select(call => call.Name)];

    private List<JsonObject> Pods => _stack.Cluster.OfKind(Kinds.Pod);

    private List<string?> Uids => [.. Pods.Select(pod => pod.Uid()).Order()];

    [Theory]
    [InlineData("standalone", Ephemeral)]
    [InlineData("sentinel", "")]
    [InlineData("cluster", "")]
    [InlineData("twemproxy", Ephemeral)]
    public async Task Up_MoreMemoryAndCpu_GrowsInPlace_WithoutConsent(string topology, string settings)
    {
        await DeployAsync(topology, settings);
        var uids = Uids;

        var preview = await _stack.PreviewAsync(Larger);
        preview.Says("[effect: resize]", "grows in place");
        Assert.DoesNotContain("[effect: restart]", preview);
        (await _stack.UpAsync(Larger)).Says("grown in place");

        Assert.Equal(uids, Uids);
        var servers = Pods.FindAll(pod => InPlaceRules.BudgetOf(pod) is not null);
        Assert.Equal(servers.Select(pod => pod.Name()).Order(), Raised.Order());
        Assert.All(servers, pod => Assert.Contains($"memory-limit {1 << 30} ", InPlaceRules.BudgetOf(pod)));
        await AssertSettledAsync(Larger);
    }

    [Theory, Topologies]
    public async Task Up_LabelsAndAnnotations_ArePatched(string topology)
    {
        await DeployAsync(topology, $"{Ephemeral}, pod: {{ labels: {{ old: a }} }}");
        var uids = UidsOfSets();
        const string Change = "pod: { labels: { team: shop }, annotations: { note: b } }";

        Assert.DoesNotContain("restart", await _stack.PreviewAsync(Change));
        await _stack.UpAsync(Change);

        Assert.Equal(uids, UidsOfSets());
        Assert.All(PodsOfSets(), pod => Assert.Equal("shop", (string?)pod["metadata"]!["labels"]!["team"]));
        Assert.All(PodsOfSets(), pod => Assert.Equal("b", (string?)pod["metadata"]!["annotations"]!["note"]));
        Assert.All(PodsOfSets(), pod => Assert.Null(pod["metadata"]!["labels"]!["old"]));
        await AssertSettledAsync(Change);

        List<string?> UidsOfSets() => [.. PodsOfSets().Select(pod => pod.Uid()).Order()];

        IEnumerable<JsonObject> PodsOfSets() =>
            Pods.Where(pod => pod["metadata"]!["labels"]!["controller-revision-hash"] is not null);
    }

    [Theory]
    [InlineData("resources: { memory: 400Mi }")]
    [InlineData($"{Larger}, config: {{ databases: 32 }}")]
    [InlineData($"{Larger}, {RestartInstead}")]
    [InlineData($"{Larger}, memoryGuard: false")]
    public async Task Up_ChangeThatNeedsARestart_NeedsConsentToLoseKeys(string change)
    {
        await DeployAsync("standalone", Ephemeral);

        await _stack.RefusesAsync(change, "RI4801 ");
    }

    [Fact]
    public async Task Preview_KubernetesDeployment_DoesNotGrowInPlace()
    {
        await DeployAsync("standalone", $"{Ephemeral}, workload: deployment, cache: true");

        var preview = await _stack.PreviewAsync(Larger);

        preview.Says("must restart", "[effect: data-loss]");
        Assert.DoesNotContain("[effect: resize]", preview);
    }

    [Theory]
    [InlineData("needs Kubernetes 1.33")]
    [InlineData("permission to patch pods/resize")]
    [InlineData("isn't ready")]
    public async Task Preview_PodsCannotGrow_SaysWhyTheyRestart(string reason)
    {
        await DeployAsync("standalone");
        _stack.Cluster.Requested = null;
        var status = Pods.Single()["status"]!;
        if (reason.Contains("Kubernetes"))
            status["containerStatuses"]![0]!.AsObject().Remove("resources");
        else if (reason.Contains("permission"))
            _stack.Cluster.Forbidden = ["patch Pod"];
        else
            status["conditions"]![0]!["status"] = "False";

        var preview = await _stack.PreviewAsync(Larger);

        preview.Says("not in place, because ", reason, "restart order: cache-0");
        Assert.DoesNotContain("[effect: resize]", preview);
    }

    [Fact]
    public async Task Up_OneNodeHasNoRoom_OnlyRaisesOtherShards_AndWithdrawsTheRequest()
    {
        await DeployAsync("cluster");
        var uids = Uids;
        _withoutRoom.Add("cache-1-1");

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => _stack.UpAsync(Larger));

        failure.Message.Says("RI4679 ", "cache-1-1 can't grow in place: no room", TemplateAnnotation.RestartKey);
        Assert.Equal(["cache-0-0", "cache-0-1", "cache-2-0", "cache-2-1"], Raised.Order());
        Assert.Equal("512Mi", RequestedLimitOf("cache-1-1"));
        Assert.Equal("1Gi", RequestedLimitOf("cache-1-0"));

        _withoutRoom.Clear();
        await _stack.UpAsync(Larger);
        Assert.Equal(6, Raised.Count);
        Assert.Equal(uids, Uids);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("resources: { memory: 768Mi }", false)]
    [InlineData($"{Larger}, {RestartInstead}", true)]
    public async Task Up_AfterANodeHadNoRoom_NeverShrinksAPod(string change, bool restarts)
    {
        await DeployAsync("sentinel");
        var uid = _stack.Cluster.Find(Kinds.Pod, "cache-0")!.Uid();
        _withoutRoom.Add("cache-1");
        await Assert.ThrowsAnyAsync<Exception>(() => _stack.UpAsync(Larger));
        _withoutRoom.Clear();

        await _stack.UpAsync(change);

        Assert.Equal("1Gi", RequestedLimitOf("cache-0"));
        Assert.Equal(restarts, uid != _stack.Cluster.Find(Kinds.Pod, "cache-0")!.Uid());
        await AssertSettledAsync(change);
    }

    [Fact]
    public async Task Up_LargerThanTheNode_IsRefusedBeforeAnythingChanges()
    {
        await DeployAsync("standalone", Ephemeral);
        Pods.Single()["spec"]!["nodeName"] = "node-0";

        await _stack.RefusesAsync("resources: { memory: 4Ti }", "RI4679 ", "node-0 only has 64");
    }

    /// <summary>Each of the two pods takes a resize, a call of its agent, and a patch.</summary>
    [Theory, InlineData(0), InlineData(1), InlineData(2), InlineData(3), InlineData(4), InlineData(5)]
    public async Task Up_InterruptedBeforeAStep_RaisesNoBudgetEarly_AndTheNextUpFinishes(int steps)
    {
        await DeployAsync("sentinel", "replicas: 1");
        var uids = Uids;
        var isEarly = false;
        _stack.Cluster.Requested += request =>
        {
            var raises = request.Body is AgentCall.GrowMemory;
            isEarly |= raises && new[] { "cache-0", "cache-1" }.Any(pod => RequestedLimitOf(pod) != "1Gi");
            var isStep = raises || request is { Verb: "patch", Kind: Kinds.Pod, Body: JsonObject patch }
                && patch["metadata"]?["uid"] is not null;
            if (isStep && Interlocked.Decrement(ref steps) == -1)
                throw new InvalidOperationException("interrupted");
        };
        await Assert.ThrowsAnyAsync<Exception>(() => _stack.UpAsync(Larger));

        await _stack.UpAsync(Larger);

        Assert.False(isEarly);
        Assert.Equal(["cache-0", "cache-1"], Raised.Distinct().Order());
        Assert.Equal(uids, Uids);
        await AssertSettledAsync(Larger);
    }

    private async Task DeployAsync(string topology, string settings = "")
    {
        _stack = new FakeStack(topology, settings);
        // Each StatefulSet has its own replication history, so no shard is taken for a copy of another.
        _stack.Cluster.Agent = (pod, _) => _stack.Servers.ReplyOf(pod, $"master_replid:{pod[..^2]}");
        _stack.Servers.KeepsRevisions = true;
        await _stack.UpAsync();
        Pods.ForEach(RunKubelet);
        _stack.Cluster.Requested = request =>
        {
            if (request is { Verb: "list", Kind: Kinds.Pod })
                Pods.ForEach(RunKubelet);
        };
    }

    private void RunKubelet(JsonObject pod)
    {
        lock (_withoutRoom)
        {
            var conditions = pod["status"]!["conditions"]!.AsArray();
            conditions.RemoveAll(condition => $"{condition!["type"]}" == "PodResizePending");
            var wanted = DeclaredPod.ServerOf(pod["spec"])["resources"];
            var status = pod["status"]!["containerStatuses"]![0]!;
            if (JsonNode.DeepEquals(wanted, status["resources"]))
                return;
            var refusal = new { type = "PodResizePending", status = "True", message = "no room" };
            if (_withoutRoom.Contains(pod.Name()))
                conditions.Add(FakeKubernetes.ToJson(refusal));
            else
                status["resources"] = wanted?.DeepClone();
        }
    }

    private string RequestedLimitOf(string pod) =>
        $"{DeclaredPod.ServerOf(_stack.Cluster.Find(Kinds.Pod, pod)!["spec"])["resources"]!["limits"]!["memory"]}";

    private async Task AssertSettledAsync(string change)
    {
        _stack.Updated.Clear();
        await _stack.UpAsync(change);
        Assert.Empty(_stack.Updated);
    }
}
