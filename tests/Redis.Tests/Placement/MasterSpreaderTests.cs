using System.Collections.Immutable;
using Redis.Tests.Cluster;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Admin.Placement;
using RedisInfra.Components;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Placement;

/// <summary>All masters are on node a, so two replicas must be promoted.</summary>
public sealed class MasterSpreaderTests : IAsyncLifetime
{
    private static readonly string[] s_nodes = ["a", "b", "a", "c", "a", "b"];

    private readonly ClusterPods _pods = new(RedisPersistence.Both(), nodeTimeout: 15);
    private ObservedCluster _observed = null!;

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    [Fact]
    public async Task Run_CrowdedMasters_SpreadsThemAndKeepsAllKeys()
    {
        var plan = await PlanAsync();
        var done = new List<string>();

        await Spreader().RunAsync(Switchovers(), _observed, plan, step => done.Add(step.Replica.Name), _pods.Deadline);

        Assert.Equal(["cache-0-1", "cache-1-1"], done);
        Assert.Empty(await PlanAsync());
        Assert.True(await _pods.IsMasterAsync(_pods.Of(1, 1)));
        await _pods.HasAllAsync();
    }

    [Fact]
    public async Task Run_TheFirstSwitchoverTimesOut_TriesAgain()
    {
        var plan = await PlanAsync();
        var calls = 0;
        var failingOnce = Switchovers(beforeCall: () => _ = ++calls == 1 ? throw new TimeoutException() : 0);

        await Spreader().RunAsync(failingOnce, _observed, plan, _ => { }, _pods.Deadline);

        Assert.Empty(await PlanAsync());
        await _pods.HasAllAsync();
    }

    [Fact]
    public async Task Run_ReplicaIsFlushedAfterThePlan_DoesNotPromoteIt()
    {
        var plan = await PlanAsync();
        await _pods.CliAsync(_pods.Of(0, 1), "CONFIG", "SET", "replica-read-only", "no");
        Assert.Equal("OK", await _pods.CliAsync(_pods.Of(0, 1), "FLUSHALL"));

        await Assert.ThrowsAsync<IOException>(
            () => Spreader().RunAsync(Switchovers(), _observed, plan, _ => { }, _pods.Deadline));

        Assert.True(await _pods.IsMasterAsync(_pods.Of(0, 0)));
        Assert.DoesNotContain(await PlanAsync(), step => step.Replica.Name == "cache-0-1");
    }

    [Fact]
    public async Task SwitchOver_AnotherRunHasTheLock_IsOnlyGrantedToThatRun()
    {
        await PlanAsync();
        var master = _pods.Of(0, 0);
        var request = new AgentCall.SwitchOver(await _pods.CliAsync(_pods.Of(0, 1), "CLUSTER", "MYID"));
        await master.SendAsync(
            _pods.Deadline,
            RespCommand.Create("AUTH", SystemUser.Admin.Name, AccessFiles.PasswordOf(SystemUser.Admin)),
            RespCommand.Create("CLIENT", "SETNAME", $"{HoldingClients.RunPrefix}1"));

        var refusal = await master.CallAsync(request, _pods.Deadline);
        await Switchovers().RunAsync("cache-0-0", request with { HasLock = true }, _pods.Deadline);

        Assert.Equal(AgentOutcome.Refused, refusal.Outcome);
        Assert.Equal("another run is moving slots or changing roles", refusal.Message);
        Assert.True(await _pods.IsMasterAsync(_pods.Of(0, 1)));
    }

    /// <param name="beforeCall">Runs before each call to an agent.</param>
    private AgentSwitchover Switchovers(Action? beforeCall = null)
    {
        var pods = _pods.Desired.Members.Select(member => member.Name).Zip(_pods.All).ToDictionary();
        return new(CallAsync, TimeProvider.System);

        Task<AgentReply> CallAsync(string pod, AgentCall call, CancellationToken cancellationToken)
        {
            beforeCall?.Invoke();
            return pods[pod].CallAsync(call, cancellationToken);
        }
    }

    private MasterSpreader Spreader() => new(
        _pods.Connections,
        _pods.Desired.Members.Zip(s_nodes).ToDictionary(pair => pair.First.Name, pair => new Place(pair.Second, null)),
        unfit: new HashSet<string>());

    private async Task<ImmutableArray<PlannedSwitchover>> PlanAsync()
    {
        _observed = await new ClusterCheck(_pods.Connections, _pods.Desired).AgreeAsync(_pods.Deadline);
        return await Spreader().PlanAsync(_observed, _pods.Deadline);
    }
}
