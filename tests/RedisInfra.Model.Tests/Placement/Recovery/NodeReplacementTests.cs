using System.Collections.Immutable;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public sealed class NodeReplacementTests
{
    private const string Master = "role:master\ndb0:keys=5";

    [Theory]
    [InlineData(true, "data-c-0-1", "c-0-0")]
    [InlineData(false, "", null)]
    public void Plan_ReplicaOnTheNode_OnlyDeletesAPinnedPvc(bool isPinned, string pvcs, string? copy)
    {
        var step = Plan(new Scene { Down = ["c-0-1"] }.Observe(), "c-0-1", "node-1", isPinned);

        Assert.Equal((pvcs, copy), (string.Join(' ', step.Pvcs), step.Copy));
        Assert.False(step.MayBeLastCopy);
    }

    [Fact]
    public void Plan_MasterNotReplacedYet_IsRefused() =>
        Assert.Equal("RI5160", Scene.Refusal(() => Plan(new Scene { Down = ["c-0-0"] }.Observe(), "c-0-0", "node-0")));

    [Fact]
    public void Plan_PossibleCopyDoesNotAnswer_IsRefused()
    {
        var observation = new Scene { Down = ["c-0-0", "c-0-1", "c-0-2"] }.Observe();

        Assert.Equal("RI5153", Scene.Refusal(() => Plan(observation, "c-0-0", "node-0")));
    }

    [Fact]
    public void Plan_OnlyEmptyServersLeft_NeedsConsent()
    {
        var scene = new Scene { Down = ["c-0-1"], Changes = { ["c-0-0"] = "db0:keys=0", ["c-0-2"] = "db0:keys=0" } };

        Assert.True(Plan(scene.Observe(), "c-0-1", "node-1").MayBeLastCopy);
    }

    [Fact]
    public void Plan_PendingStandaloneServer_NeedsConsent()
    {
        var pod = new Scene().Observe().Pods[0] with { Node = null };

        Assert.True(Plan(new Observation(DateTimeOffset.UnixEpoch) { Pods = [pod] }, pod.Name, "node-0").MayBeLastCopy);
    }

    [Fact]
    public void Plan_MembersStillHearThePod_IsRefusedEvenIfItsPvcIsKept()
    {
        var observation = new Scene { Down = ["c-0-1"], IsNoticed = false }.Observe();

        Assert.Equal("RI5152", Scene.Refusal(() => Plan(observation, "c-0-1", "node-1", isPinned: false)));
    }

    [Fact]
    public void Plan_ReplicaOfALostMasterOfAnotherShard_NeedsConsent()
    {
        var scene = new Scene { Down = ["c-0-1", "c-1-0", "c-1-1", "c-1-2"], Strays = { ["c-0-1"] = 1 } };

        Assert.True(Plan(scene.Observe(), "c-0-1", "node-1").MayBeLastCopy);
    }

    [Fact]
    public void Plan_MasterIsInTheMinority_NeedsConsent() =>
        Assert.True(Plan(new Scene { Down = ["c-0-1", "c-1-0", "c-2-0"] }.Observe(), "c-0-1", "node-1").MayBeLastCopy);

    [Fact]
    public void Plan_NewPodsOfTheShardWaitWithoutData_NeedsConsent()
    {
        var scene = new Scene
        {
            Down = ["c-0-0", "c-0-1", "c-0-2"],
            Stopped = { ["c-0-1"] = false, ["c-0-2"] = false },
        };

        Assert.True(Plan(scene.Observe(), "c-0-0", "node-0").MayBeLastCopy);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("NOREPLICAS")]
    public void Plan_SetHasAMaster_CopiesItEvenIfItWaitsForReplicas(string? writeError)
    {
        var set = Set(new HealthReport { Info = Master, WriteError = writeError });

        Assert.Equal("s-1", Plan(set, "s-0", "node-0").Copy);
    }

    [Fact]
    public void Plan_SetHasAFencedMasterOrOnlyAReplica_IsRefused()
    {
        HealthReport[] survivors =
        [
            new() { Info = Master, Fence = "it is cut off" },
            new() { Info = Master, MinReplicas = WriteFence.CutOff },
            new() { Info = "role:slave\ndb0:keys=5" },
        ];

        Assert.All(survivors, one => Assert.Equal("RI5160", Scene.Refusal(() => Plan(Set(one), "s-0", "node-0"))));
    }

    [Theory]
    [InlineData("", "s_down", "RI5153")]
    [InlineData($"{Master}\nloading:1", "s_down", "RI5153")]
    [InlineData(Master, "slave", "RI5152")]
    public void Plan_SetHasAnUnreadSurvivorOrHearsThePod_IsRefused(string info, string flag, string code) =>
        Assert.Equal(code, Scene.Refusal(() => Plan(Set(new HealthReport { Info = info }, flag), "s-0", "node-0")));

    [Fact]
    public void Plan_SetHasOnlyAnEmptyMaster_NeedsConsent() =>
        Assert.True(Plan(Set(new HealthReport { Info = "role:master" }), "s-0", "node-0").MayBeLastCopy);

    [Theory]
    [InlineData(ZookeeperRole.Leader, "z-1")]
    [InlineData(ZookeeperRole.None, null)]
    public void Plan_Ensemble_OnlyALeaderIsACopy(ZookeeperRole role, string? copy) =>
        Assert.Equal(copy, Plan(Ensemble(role, thirdAgent: new(IsReady: false, "it waits")), "z-0", "node-0").Copy);

    [Fact]
    public void Plan_EnsembleHasNoLeaderAndAServerIsUnchecked_IsRefused() => Assert.Equal(
        "RI5153", Scene.Refusal(() => Plan(Ensemble(ZookeeperRole.None, thirdAgent: null), "z-0", "node-0")));

    /// <summary>The member s-0 is lost, and has the flag at the Sentinel. The member s-1 survives.</summary>
    private static Observation Set(HealthReport survivor, string flag = "s_down")
    {
        var declared = new DeclaredSet(
            "s", [new("s-0", "s-0.s:6379"), new("s-1", "s-1.s:6379")], [new("w-0", "w-0.w:26379")], Quorum: 1);
        var sentinel = new ObservedSentinel("w-0.w:26379")
        {
            IsWatching = true,
            Master = "s-1.s:6379",
            Replicas = [new("s-0.s:6379", "id", [flag])],
        };
        var reply = AgentReply.Done with { Health = survivor };
        return new Observation(DateTimeOffset.UnixEpoch)
        {
            Pods = [Pod("s", 0), Pod("s", 1) with { IsReady = true, Agent = reply }],
            Topologies = [new ObservedTopology.SentinelSet(declared, new ObservedSet("s", [sentinel], []))],
        };
    }

    /// <summary>The server z-0 is lost, z-1 has the role, and the server of z-2 doesn't answer.</summary>
    private static Observation Ensemble(ZookeeperRole role, AgentStatus? thirdAgent)
    {
        ImmutableArray<ZookeeperServer> servers = [new(1, "z-0.z"), new(2, "z-1.z"), new(3, "z-2.z")];
        ImmutableArray<EnsembleAnswer> answers =
        [
            new(servers[0], ZookeeperRole.None, ""), new(servers[1], role, "an answer"),
            new(servers[2], ZookeeperRole.None, ""),
        ];
        var reply = AgentReply.Done with { Status = thirdAgent };
        return new Observation(DateTimeOffset.UnixEpoch)
        {
            Pods = [Pod("z", 0), Pod("z", 1), Pod("z", 2) with { Agent = reply }],
            Topologies = [new ObservedTopology.Ensemble(new("z", servers), Configuration: null, answers, Split: null)],
        };
    }

    private static ObservedPod Pod(string workload, int index) =>
        new($"{workload}-{index}", "uid", new Dictionary<string, string>())
        {
            Node = $"node-{index}",
            Container = workload == "z" ? ServerContainers.Zookeeper : ServerContainers.Redis,
            DataPvcs = [$"data-{workload}-{index}"],
        };

    private static ReplacedPod Plan(Observation observation, string pod, string node, bool isPinned = true)
    {
        var nodes = Enumerable.Range(0, 3).ToDictionary(index => $"node-{index}", _ => NodeState.Ready);
        nodes[node] = NodeState.NotReady;
        var census = new NodeCensus(
            nodes, new Dictionary<string, VolumeReach> { [$"data-{pod}"] = new([node], isPinned) });
        var pods = observation.Pods.Where(found => found.Name == pod);
        return Assert.Single(NodeReplacement.Plan("c", node, pods, observation, census));
    }
}
