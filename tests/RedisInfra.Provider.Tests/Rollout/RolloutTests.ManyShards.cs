using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed partial class RolloutTests
{
    /// <summary>Pods that were deleted, and that nobody has waited for yet.</summary>
    private readonly List<string> _down = [];

    /// <summary>The masters that have become replicas.</summary>
    private readonly HashSet<string> _demoted = [];

    /// <summary>The master that has begun a switchover, until it is asked for its role.</summary>
    private string? _electing;
    private string? _failing;
    private bool _takesOver = true;
    private AgentReply _switchoverReply = AgentReply.Done;

    [Fact]
    public async Task Update_100Shards_RestartsTenAtOnce()
    {
        var calls = await RollAsync(Shards(100));

        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("200 pods restarted, up to 10 shards at once"));
        // 21 rounds, and 100 handovers that must follow each other.
        Assert.InRange(calls.Depth, 1, 21 * 14 + 100 * 9);
    }

    [Fact]
    public async Task Preview_100Shards_AsksManyAtOnceAndGivesTheTime()
    {
        var calls = await RollAsync(Shards(100), preview: true);

        Assert.Contains(_engine.Lines, line => line.Message.Contains("more; up to 10 shards at once, in about 11 min"));
        Assert.Equal((4, 11), (calls.Lists, calls.Depth));
    }

    [Fact]
    public async Task Diff_100Shards_MakesThreeCalls()
    {
        var inputs = Shards(100);

        var calls = await CallMeter.OfAsync(
            _cluster, () => Unhurried().Diff(new(s_urn, "id", inputs, inputs, [], inputs), default));

        Assert.Equal((3, 1), (calls.Depth, calls.MostAtOnce));
    }

    [Theory]
    [InlineData("cache-0-1", 1)]
    [InlineData("cache-5-1", 11)]
    public async Task Update_PodOfARoundFails_StartsNoMoreAndTheNextOneContinues(string failing, int deleted)
    {
        var inputs = Shards(25);
        _failing = failing;

        await Assert.ThrowsAsync<DiagnosticException>(() => RollAsync(inputs));
        Assert.Equal(deleted, _restarted.Count);

        _failing = null;
        await RollAsync(inputs);
        Assert.Equal(50, _restarted.Count);
    }

    [Fact]
    public async Task Update_OtherPodFailsDuringASwitchover_DeletesNoMoreMasters()
    {
        var inputs = Shards(25);
        _failing = "cache-20-0";
        _cluster.Deleted += pod =>
        {
            if (pod.Name == "cache-2-0")
                _cluster.Objects[$"Pod prod/{_failing}"]["status"]!["conditions"] = new JsonArray();
        };

        await Assert.ThrowsAsync<DiagnosticException>(() => RollAsync(inputs));

        Assert.Equal("cache-2-0", _restarted[^1]);
    }

    [Theory]
    [InlineData(AgentOutcome.Done, "the replica wasn't promoted in time")]
    [InlineData(AgentOutcome.Refused, "hasn't begun the switchover: no link")]
    public async Task Update_SwitchoverFails_KeepsTheMaster_AndTheNextOneContinues(AgentOutcome outcome, string cause)
    {
        var inputs = Shards(7);
        _takesOver = false;
        _switchoverReply = new(outcome, "no link");

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => RollAsync(inputs, provider: _provider));

        Assert.StartsWith("RI4678 cache-0-0: ", stopped.Message);
        Assert.Contains(cause, stopped.Message);
        Assert.DoesNotContain(_restarted, pod => pod.EndsWith("-0"));

        _takesOver = true;
        _switchoverReply = AgentReply.Done;
        await RollAsync(inputs);

        Assert.Equal(14, _restarted.Count);
    }

    [Fact]
    public async Task Update_LastCopyInARound_IsNotDeleted()
    {
        _lastCopies.Add("cache-2-1");

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => RollAsync(Shards(7), provider: _provider));

        Assert.StartsWith("RI4671 cache-2-1: ", stopped.Message);
        Assert.DoesNotContain(_restarted, pod => pod.StartsWith("cache-2-"));
    }

    private RedisInfraProvider Unhurried() => _cluster.Provider(_engine);

    private Task<CallMeter> RollAsync(
        ImmutableDictionary<string, PropertyValue> inputs, bool preview = false, RedisInfraProvider? provider = null) =>
        CallMeter.OfAsync(_cluster, () => (provider ?? Unhurried()).Update(
            new(s_urn, "id", inputs, inputs, TimeSpan.Zero, [], preview, inputs), default));

    /// <summary>Sets up a cluster that checks the rules whenever a pod is deleted.</summary>
    private ImmutableDictionary<string, PropertyValue> Shards(int count)
    {
        var sets = Enumerable.Range(0, count).Select(shard => $"cache-{shard}").ToList();
        var nodes = string.Join('\n', sets.Select((set, slot) => $"{slot:x40} :1@2 master - 0 0 1 connected {slot}"));
        sets.ForEach(set => PutSet(set, "new"));
        foreach (var pod in sets.SelectMany(set => new[] { $"{set}-0", $"{set}-1" }))
            PutPod(pod, "old");

        _cluster.Agent = (pod, call) => call is AgentCall.SwitchOver
            ? BeginSwitchover(pod)
            : AgentReply.Done with { Server = Describe(pod, nodes) };
        _cluster.Deleted += pod =>
        {
            _down.Add(pod.Name);
            Assert.Distinct(_down.Select(name => name[..^2]));
            Assert.True(2 * _down.Count < count);
            Assert.False(IsMaster(pod.Name));
        };
        _cluster.WhyNotReady = pod =>
        {
            _down.Remove(pod.Name());
            return pod.Name() == _failing ? new ReadinessException("it crashes", [], isTimeout: false, pod) : null;
        };
        return Inputs("").WithSpec("maxUnavailable", new(10.0)).WithSpec("workloads", PropertyValues.Texts(sets))
            .SetItem("workloads", Bags.Map([.. sets.Select(set => (set, new PropertyValue("same")))]));
    }

    private bool IsMaster(string pod) => pod.EndsWith(_demoted.Contains($"{pod[..^2]}-0") ? "-1" : "-0");

    private AgentReply BeginSwitchover(string master)
    {
        Assert.Null(_electing);
        _electing = _takesOver ? master : null;
        return _switchoverReply;
    }

    /// <param name="masters">The masters' lines of CLUSTER NODES. Each master takes itself for the first.</param>
    private ServerReport Describe(string pod, string masters)
    {
        if (pod == _electing)
        {
            _demoted.Add(pod);
            _electing = null;
        }

        var role = IsMaster(pod) ? "role:master\nslave0:port=6379" : "role:slave\nmaster_link_status:up";
        var data = _lastCopies.Contains(pod)
            ? $"master_replid:{pod}"
            : $"master_replid:{pod[..^2]}\naof_enabled:1\naof_last_write_status:ok";
        var nodes = IsMaster(pod) ? masters.Insert(masters.IndexOf("master"), "myself,") : masters;
        var replica = $"{int.MaxValue:x40} :1@2 slave {0:x40} 0 0 1 connected";
        return new($"{role}\n{data}\ndb0:keys=1\n", $"{nodes}\n{replica}", SavesSnapshots: false, Databases: 1)
        {
            ClusterInfo = "cluster_state:ok",
        };
    }
}
