using Moq;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Placement;

namespace RedisInfra.Provider.Tests.Placement;

/// <summary>The fake cluster answers at once, so the first holds are set when Begin returns.</summary>
public sealed class RoleHoldsTests
{
    private readonly FakeKubernetes _cluster = new();
    private readonly List<string> _held = [];
    private readonly RoleHolds _holds;
    private Action _renew = () => Assert.Fail("nothing renews the holds");

    public RoleHoldsTests()
    {
        _cluster.Add("Secret", "cache-zones")["data"] =
            ObjectFacts.SecretData(KeyValuePair.Create(PodLayout.Zones, "no-zones"));
        foreach (var index in Enumerable.Range(0, 5))
            _cluster.AddPod($"cache-{index}", isReady: index > 0);
        _cluster.Agent = Hold;

        var time = new Mock<TimeProvider>();
        time.Setup(clock => clock.CreateTimer(
                It.IsAny<TimerCallback>(), It.IsAny<object?>(), It.IsAny<TimeSpan>(), It.IsAny<TimeSpan>()))
            .Returns<TimerCallback, object?, TimeSpan, TimeSpan>(CreateTimer);
        _holds = new(_cluster.Environment(time.Object) with { BackgroundTasks = [] });
    }

    [Fact]
    public void Begin_ForSeveralResources_HoldsThreeReadyPodsOnce()
    {
        _holds.Begin(Bags.Preflight());
        _holds.Begin(Bags.Preflight());

        Assert.Equal(["cache-1", "cache-2", "cache-3"], _held);
    }

    [Fact]
    public void Begin_AnotherDeploymentWithoutATable_CallsNoAgent()
    {
        _cluster.AddPod("sessions-0")["metadata"]!["labels"]!["app.kubernetes.io/instance"] = "sessions";

        _holds.Begin(Bags.Preflight("sessions"));

        Assert.Empty(_held);
    }

    [Fact]
    public async Task Renewal_TheUpdateCreatesTheTable_HoldsFromThenOn()
    {
        Assert.True(_cluster.Objects.Remove("Secret prod/cache-zones", out var table));
        _holds.Begin(Bags.Preflight());
        _cluster.Objects["Secret prod/cache-zones"] = table;

        await RenewAsync();

        Assert.Equal(3, _held.Count);
    }

    [Fact]
    public async Task Renewal_NoAgentHasAnswered_TriesAgain()
    {
        _cluster.Agent = null;
        _holds.Begin(Bags.Preflight());

        await RenewAsync();

        Assert.Equal(3, _held.Count);
    }

    private async Task RenewAsync()
    {
        var renewed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _cluster.Agent = (pod, call) =>
        {
            var reply = Hold(pod, call);
            if (_held.Count == 3)
                renewed.SetResult();
            return reply;
        };
        _renew();
        await renewed.Task.WaitAsync(TimeSpan.FromSeconds(30), TimeProvider.System);
    }

    private AgentReply Hold(string pod, AgentCall call)
    {
        Assert.Equal(new AgentCall.HoldRoles(180), call);
        _held.Add(pod);
        return AgentReply.Done;
    }

    private ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period > TimeSpan.Zero)
            _renew = () => callback(state);
        return Mock.Of<ITimer>();
    }
}
