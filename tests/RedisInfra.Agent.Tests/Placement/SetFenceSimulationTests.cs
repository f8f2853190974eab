using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Placement;

/// <summary>Single cases of the fence and the calls. <see cref="SetSimulationTests"/> has random faults.</summary>
[Trait("Category", "Slow")]
public sealed class SetFenceSimulationTests
{
    [Fact]
    public void Simulation_WhenServersIgnoreTheFence_FindsTheLoss()
    {
        Seeds.AllPass(0, 10, seed => new SetOnNodes(new(seed)).CutOffMaster());

        Seeds.OneFailsWith(
            "ms after the fault", seed => new SetOnNodes(new(seed) { IgnoresFences = true }).CutOffMaster());
    }

    [Fact]
    public void Master_OnAFlappingLink_LosesNoMoreWritesThanInOneCut() =>
        Seeds.AllPass(0, 30, seed => new SetOnNodes(new(seed)).Flap());

    [Fact]
    public void Master_WhenAReplicaIsGoneAndAllAgentsAreSlow_IsNotFenced() => Seeds.AllPass(0, 10, seed =>
    {
        var world = Start(seed);
        var master = world.Master!;

        Array.ForEach(world.Pods, pod => pod.AgentDelay = 10_000);
        world.Members.First(member => member != master).Replace(60_000);
        world.Pass(30_000);

        Assert.False(master.IsFenced);
    });

    [Fact]
    public void Master_WhenNewPodsAreDeclaredAndDoNotExist_IsNotFenced_AlsoAfterItsAgentRestarts()
    {
        var world = Start(seed: 1);
        var master = world.Master!;
        master.MountList(PodLayout.Members, [.. world.Members.Select(member => member.Host), "m-8", "m-9"]);
        master.MountList(PodLayout.Sentinels, Enumerable.Range(0, 7).Select(ordinal => $"s-{ordinal}"));

        world.Pass(15_000);
        master.KillAgent(1_000);
        world.Pass(15_000);

        Assert.False(master.IsFenced);
    }

    [Fact]
    public void Master_WhenAReplicaIsGoneAndOnlyTheAgentsOfTheSentinelsRun_IsNotFenced()
    {
        var world = Start(seed: 2);
        var master = world.Master!;

        world.Members.First(member => member != master).Replace(60_000);
        Array.ForEach(world.Sentinels, sentinel => sentinel.Crash(60_000));
        world.Pass(30_000);

        Assert.False(master.IsFenced);
    }

    [Fact]
    public void SwitchOver_ToANamedReplica_LosesNoWrite_AndCanBeRepeated() => Seeds.AllPass(0, 10, seed =>
    {
        var world = Start(seed);
        var master = world.Master!;
        var replica = world.Members.Last(member => member != master);
        var call = new AgentCall.SwitchOver(replica.Host);
        Assert.Equal(AgentOutcome.Refused, world.Call(replica, new AgentCall.SwitchOver(null)).Outcome);

        Assert.Equal(AgentOutcome.Done, world.Call(master, call).Outcome);
        world.Pass(5_000);
        world.Recover();

        Assert.Same(replica, world.Master);
        Assert.Equal(AgentOutcome.Done, world.Call(master, call).Outcome);
    });

    [Fact]
    public void Election_WhileTheSuccessorOfASwitchoverIsCutOff_IsNotUndone() =>
        Seeds.AllPass(0, 30, seed => new SetOnNodes(new(seed)).CutOffSuccessor());

    /// <summary>The old master hasn't recorded its successor's term, and the Sentinels don't name it yet.</summary>
    [Fact]
    public void OldMaster_PromotedAgainWhileItsSuccessorIsCutOff_DoesNotStepDown() => Seeds.AllPass(0, 5, seed =>
    {
        var world = Start(seed);
        world.MayFence = true;
        world.MayLoseWrites = true;
        var master = world.Master!;
        var successor = world.Members.Last(member => member != master);
        var oldTerms = successor.Files.Read(PodLayout.Terms);
        world.Call(master, new AgentCall.SwitchOver(successor.Host));
        for (var left = 3_000; left > 0 && successor.Files.Read(PodLayout.Terms) == oldTerms; left--)
            world.Pass(1);
        master.KillAgent(3_000);
        world.Pass(2_000);
        Assert.Same(successor, world.Master);

        world.CutOff(successor, 30_000);
        master.Promote();
        world.Pass(4_000);

        Assert.True(master.IsMaster);
    });

    [Fact]
    public void Election_AfterTheSentinelsHaveVotedInVain_IsNotDelayed() => Seeds.AllPass(0, 10, seed =>
    {
        var world = Start(seed);
        world.MayLoseWrites = true;
        Array.ForEach(world.Sentinels, sentinel => sentinel.VoteInVain());

        world.Master!.Replace(60_000);
        world.Pass((2 * world.DownAfter) + 10_000);

        Assert.NotNull(world.Master);
    });

    [Fact]
    public void Master_WhileItsListsStillHaveRemovedPods_IsNotFenced() => Seeds.AllPass(0, 10, seed =>
    {
        var world = Start(seed);
        var master = world.Master!;
        var removed = world.Members.Last(member => member != master);

        // As the Drain does. The two Sentinels stand for a removed Sentinel, and a remaining Sentinel that restarts.
        removed.Execute(["CONFIG", "SET", "replica-priority", "0"]);
        removed.Delete();
        while (!removed.IsAbsent)
            world.Pass(10);
        foreach (var pod in world.Sentinels.Take(2).Append<SimulatedPod>(removed))
            pod.Replace(90_000);
        world.Pass(30_000);

        Assert.False(master.IsFenced);
    });

    [Fact]
    public void Master_WhileItIsFenced_IsNotReady_AlsoAfterItsAgentRestarts()
    {
        var world = Start(seed: 1);
        world.MayFence = true;
        world.MayLoseWrites = true;
        var master = world.Master!;

        world.CutOff(master, 20_000);
        world.Pass(10_000);

        Assert.True(master.IsFenced);
        Assert.False(master.Agent!.Supervisor.Status.IsReady);

        master.KillAgent(100);
        for (var step = 0; step < 50; step++)
        {
            world.Pass(100);
            Assert.False(master.Agent?.Supervisor.Status.IsReady is true);
        }
    }

    /// <summary>The replicas return before the master's pod has stopped, or after it has started again.</summary>
    [Theory]
    [InlineData(15_000)]
    [InlineData(150_000)]
    public void Master_EvictedWhileItsReplicasAreCutOff_RefusesWrites_AndLosesNone(int cutFor) =>
        Seeds.AllPass(0, 12, seed =>
        {
            var world = Start(seed);
            if (world.Persistence == Persistence.None)
                return;
            world.MayFence = true;
            var master = world.Master!;
            foreach (var replica in world.Members.Except([master]))
                world.CutOff(replica, cutFor);

            world.Pass(1_000);
            master.Delete();
            world.Pass(4_000);
            Assert.True(master.IsFenced);

            while (master.IsLeaving)
                world.Pass(100);
            world.Pass(cutFor);
            world.Recover();
            Assert.Empty(world.FindLostWrites());
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void FormerMaster_ReportsLostWrites_OnlyIfItWasCutOff(bool isCutOff) => Seeds.AllPass(0, 10, seed =>
    {
        List<string> log = [];
        var world = Start(seed, log.Add);
        world.MayFence = true;
        world.MayLoseWrites = true;
        var master = world.Master!;
        world.ConnectedMember = master;

        if (isCutOff)
            world.CutOff(master, 30_000);
        else
            world.Call(master, new AgentCall.SwitchOver(null));
        world.Pass(30_000);
        world.Recover();
        world.Pass(2_000);

        Assert.Equal(isCutOff ? 1 : 0, log.Count(line => line.Contains($"agent of {master.Host}: lost-writes")));
    });

    private static SetWorld Start(int seed, Action<string>? trace = null)
    {
        var world = new SetWorld(seed) { DownAfter = 5_000, MayFence = false, Trace = trace };
        world.Recover();
        world.Pass(3_000);
        return world;
    }
}
