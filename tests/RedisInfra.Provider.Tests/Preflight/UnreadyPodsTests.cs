using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Preflight;

/// <summary>A pod that can't start doesn't hold the update of its StatefulSet up.</summary>
public sealed class UnreadyPodsTests : IDisposable
{
    private const string Pod = "Pod prod/cache-0";
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:Preflight::cache-preflight");
    private readonly CancellationTokenSource _ended = new();
    private readonly FakeEngine _engine = new();
    private readonly FakeObjects _cluster = new() { Served = { "v1/Pod", "v1/Event", "apps/v1/StatefulSet" } };
    private readonly FakePods _pods = new();
    private readonly RedisInfraProvider _provider;

    public UnreadyPodsTests()
    {
        _provider = new RedisInfraProvider(_engine, new ProviderEnvironment(
            TimeProvider.System, (_, _) => Task.FromResult<IKubernetesPods>(_pods), _ended.Token)
        {
            OpenObjects = (_, _) => Task.FromResult<IKubernetesObjects>(_cluster),
        }, (_, _, _) => Task.FromResult(new PreflightFacts()));
        PutPod(isReady: false);
        PutSet("old");
    }

    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
    }

    [Fact]
    public async Task Check_PodOnADeadNode_IsNeitherWatchedNorAChange()
    {
        _pods.Absent = [FakePods.OnDeadNode("cache-0")];

        Assert.False((await CheckAsync()).ContainsKey("unready"));
    }

    [Fact]
    public async Task Update_PodThatCantStart_IsReplacedOnceItsStatefulSetHasAnotherRevision()
    {
        var inputs = await CheckAsync();
        Assert.True((await DiffAsync(inputs)).Changes);

        await UpdateAsync(inputs, preview: false);
        Assert.Contains(Pod, _cluster.Standing.Keys);
        PutSet("new");

        await GoneAsync();
        await SaidAsync("cache-0: container \"redis\" ended with exit code 1");
    }

    /// <summary>A container beside the server can't start.</summary>
    [Theory]
    [InlineData("role:slave\ndb0:keys=900\n", "only in its memory")]
    [InlineData("BUSY Redis is busy running a script", "its server doesn't say (BUSY")]
    public async Task Update_PodThatMayHaveTheLastCopy_StaysAndSaysWhy(string answer, string why)
    {
        var isBusy = answer.StartsWith("BUSY", StringComparison.Ordinal);
        _pods.Agent = (_, _) => isBusy ? new(AgentOutcome.Unavailable, answer) : FakePods.Reporting(answer);
        var containers = _cluster.Standing[Pod]["status"]!["containerStatuses"]!.AsArray();
        containers[0]!["name"] = "exporter";
        containers.Add(JsonNode.Parse("""{ "name": "redis", "state": { "running": {} } }"""));
        PutSet("new");

        await UpdateAsync(await CheckAsync(), preview: false);

        await SaidAsync("RI4671 cache-0");
        Assert.Contains(why, _engine.Lines[^1].Message);
        Assert.Contains(Pod, _cluster.Standing.Keys);
    }

    [Fact]
    public async Task Update_Preview_TouchesNothing()
    {
        PutSet("new");

        await UpdateAsync(await CheckAsync(), preview: true);

        Assert.Contains(Pod, _cluster.Standing.Keys);
    }

    /// <summary>Pods that weren't ready last time are no difference by themselves.</summary>
    [Fact]
    public async Task Diff_AllReadyAgain_IsNothingToDo()
    {
        var old = await CheckAsync();
        PutPod(isReady: true);

        var inputs = await CheckAsync();

        Assert.DoesNotContain("unready", inputs.Keys);
        Assert.False((await DiffAsync(inputs, old)).Changes);
    }

    /// <summary>A refresh calls no check, and compares the state with itself.</summary>
    [Fact]
    public async Task Diff_RefreshAfterAForcedUpdate_FindsNoChange()
    {
        var state = await CheckAsync();

        Assert.False((await DiffAsync(state, state)).Changes);
    }

    [Fact]
    public async Task Diff_SamePodIsStillNotReady_IsAnotherUpdate()
    {
        var state = await CheckAsync();

        var inputs = await CheckAsync(state);

        Assert.True((await DiffAsync(inputs, state)).Changes);
    }

    [Fact]
    public async Task Update_NoRightToDelete_SaysWhatToDo()
    {
        var inputs = await CheckAsync();
        PutSet("new");
        _cluster.Served.Remove("v1/Event");
        _cluster.IsThere = false;

        await UpdateAsync(inputs, preview: false);

        await SaidAsync("RI4614 cache-0");
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs() => Bags.Declare(
        new PreflightSpec { Subject = "RedisStandalone \"cache\"", Pods = "app.kubernetes.io/instance=cache" });

    private async Task<ImmutableDictionary<string, PropertyValue>> CheckAsync(
        ImmutableDictionary<string, PropertyValue>? old = null)
    {
        var request = new CheckRequest(s_urn, old ?? Inputs(), Inputs(), []);
        var response = await _provider.Check(request, CancellationToken.None);
        Assert.Empty(response.Failures ?? []);
        return response.Inputs!.ToImmutableDictionary();
    }

    private Task<DiffResponse> DiffAsync(
        ImmutableDictionary<string, PropertyValue> inputs, ImmutableDictionary<string, PropertyValue>? old = null) =>
        _provider.Diff(
            new DiffRequest(s_urn, "cache", old ?? Inputs(), inputs, [], old ?? Inputs()), CancellationToken.None);

    private Task UpdateAsync(ImmutableDictionary<string, PropertyValue> inputs, bool preview) => _provider.Update(
        new UpdateRequest(s_urn, "cache", Inputs(), inputs, TimeSpan.Zero, [], preview, Inputs()),
        CancellationToken.None);

    private Task GoneAsync() => UntilAsync(() => !_cluster.Standing.ContainsKey(Pod));

    private Task SaidAsync(string text) => UntilAsync(() =>
    {
        lock (_engine.Lines)
            return _engine.Lines.Any(line => line.Message.StartsWith(text, StringComparison.Ordinal));
    });

    private static async Task UntilAsync(Func<bool> isSo)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(20));
        while (!isSo())
            await Task.Delay(20, limit.Token);
    }

    private void PutSet(string revision) => _cluster.Standing["StatefulSet prod/cache"] = JsonNode.Parse($$$"""
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"cache","namespace":"prod","generation":1,
        "labels":{"app.kubernetes.io/instance":"cache","app.kubernetes.io/managed-by":"redisinfra"} },
        "status":{"observedGeneration":1,"updateRevision":"{{{revision}}}"} }
        """)!.AsObject();

    private void PutPod(bool isReady) => _cluster.Standing[Pod] = JsonNode.Parse($$$"""
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"cache-0","uid":"1","namespace":"prod","labels":{
        "app.kubernetes.io/managed-by":"redisinfra",
        "controller-revision-hash":"old","app.kubernetes.io/instance":"cache"},
        "ownerReferences":[{"kind":"StatefulSet","name":"cache"}]},"spec":{"containers":[{"name":"redis"}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"{{{isReady}}}"}],
        "containerStatuses":[{"name":"redis","restartCount":5,"state":{"waiting":{"reason":"CrashLoopBackOff"} },
        "lastState":{"terminated":{"exitCode":1} } }]} }
        """)!.AsObject();
}
