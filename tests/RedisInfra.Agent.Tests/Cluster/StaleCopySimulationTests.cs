using System.Text.RegularExpressions;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>Replicas that are cut off, and masters that return, in the world of the shard simulation.</summary>
public sealed class StaleCopySimulationTests
{
    private const int Count = 10;

    /// <summary>Three pings, and a step of the agent.</summary>
    private const int UnreadyAfter = 8_000;

    [Fact]
    public void Drain_TheReplicasAreCutOff_LosesNoWrite() => Seeds.AllPass(0, Count, seed => Drain(new(seed)));

    [Fact]
    public void Drain_WhenAStaleLinkLooksCurrent_FindsTheLoss()
    {
        var deception = new Deception { Info = info => Regex.Replace(info, @"seconds_ago:\d+", "seconds_ago:0") };

        Seeds.OneFailsWith("writes are lost", seed => Drain(new(seed) { Deception = deception }));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Drain_TheReplicasRegardTheClusterAsDown_WaitsUnlessItIsDown(bool isDown) => Seeds.AllPass(0, 5, seed =>
    {
        var world = new ShardWorld(seed);
        var master = CutReplicasOff(world, duration: 0);
        foreach (var member in world.Members.Where(member => isDown || member != master))
            member.DownUntil = world.Now + 30_000;

        world.Pass(3_000);

        Assert.Equal(isDown, world.TryEvict(master));
    });

    [Fact]
    public void Master_IsEvictedRightAfterACut_TakesNoMoreWrites() => Seeds.AllPass(0, Count, seed =>
    {
        var world = new ShardWorld(seed);
        var master = CutReplicasOff(world, 30_000);
        Assert.True(world.TryEvict(master));
        world.Pass(UnreadyAfter);
        var writes = master.Data.Count;

        world.Pass(20_000);

        Assert.Equal(writes, master.Data.Count);
        world.Recover();
        world.RequireAllWrites();
    });

    [Fact]
    public void Master_ReturnsBeforeAnElection_WinsOverItsStaleReplicas() => Seeds.AllPass(0, Count, seed =>
    {
        var world = new ShardWorld(seed);
        if (world.Persistence == Persistence.None)
            return;
        var master = CutReplicasOff(world, 60_000);
        world.Pass(UnreadyAfter);
        master.Terminate(1_000, losesVolume: false);

        // The network heals while the master waits for its replicas, or soon after its start.
        foreach (var replica in world.Members.Except([master]))
            replica.CutUntil = world.Now + world.Between(0, 40_000);
        world.NoVotesUntil = world.Now + 45_000;
        world.Recover();

        world.RequireAllWrites();
    });

    [Fact]
    public void Master_ReturnsAndIsStillFlagged_WinsOverItsStaleReplicas() =>
        Seeds.AllPass(0, Count, seed => ReturnWhileFlagged(new(seed)));

    [Fact]
    public void Master_WhenStaleReplicasDoNotDelayTheirElection_FindsTheLoss()
    {
        var deception = new Deception { Info = info => info.Replace("role:slave", "role:master") };

        Seeds.OneFailsWith("writes are lost", seed => ReturnWhileFlagged(new(seed) { Deception = deception }));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Master_EndsAsACutBegins_IsReplacedAfterIt(bool agentsDie) => Seeds.AllPass(0, Count, seed =>
    {
        var world = new ShardWorld(seed);
        var master = CutReplicasOff(world, 20_000);
        master.Replace(downFor: 1_000_000);
        world.Pass(19_000);
        foreach (var replica in world.Members.Except([master]).Where(_ => agentsDie))
            replica.KillAgent(5_000);

        world.Pass(world.NodeTimeout + 12_000);

        Assert.NotNull(world.Master);
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void FormerMaster_ReportsLostWrites_OnlyIfItWasCutOff(bool isCutOff) => Seeds.AllPass(0, Count, seed =>
    {
        List<string> log = [];
        var world = new ShardWorld(seed) { Trace = log.Add };
        var master = CutReplicasOff(world, duration: 0);

        if (isCutOff)
            master.CutUntil = world.Now + 40_000;
        else
            world.Call(master, new AgentCall.SwitchOver(null));
        world.Pass(60_000);

        Assert.Equal(isCutOff ? 1 : 0, log.Count(line => line.Contains($"agent of {master.Host}: lost-writes")));
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Master_ReturnsAfterAnElection_BecomesAReplica(bool missesScaleOut) => Seeds.AllPass(0, Count, seed =>
    {
        var world = new ShardWorld(seed);
        var former = CutReplicasOff(world, UnreadyAfter);
        world.Pass(UnreadyAfter - 500);
        former.Terminate(40_000, losesVolume: false);
        former.MissesScaleOut = missesScaleOut;
        world.Pass(39_000);
        var elected = world.Master!;
        var writes = elected.Data;

        for (var waited = 0; waited < 30_000 && !former.IsStray; waited += 250)
            world.Pass(250);
        world.Pass(3_000);
        Assert.False(former.IsStray && former.IsReady);
        world.Recover();

        Assert.Same(elected, world.Master);
        Assert.Empty(writes.Except(former.Data));
    });

    [Fact]
    public void ReplacedMaster_StartsDuringACut_TakesNoWrite() =>
        Seeds.AllPass(0, Count, seed => StartDuringCut(new(seed)));

    [Fact]
    public void ReplacedMaster_WhenServersIgnoreTheFence_FindsTheLoss() =>
        Seeds.OneFailsWith("writes are lost", seed => StartDuringCut(new(seed) { IgnoresFences = true }));

    /// <summary>The master's node boots before its network works, long after a replica was elected.</summary>
    private static void StartDuringCut(ShardWorld world)
    {
        world.Start();
        world.QuietUntil = world.Now + 2_001;
        world.Pass(2_000);
        var former = world.Master!;
        former.Terminate(60_000, losesVolume: false);
        former.CutUntil = world.Now + 120_000;

        world.Pass(115_000);
        Assert.False(former.IsReady);
        world.Recover();

        world.RequireAllWrites();
    }

    /// <summary>The replicas reach the other masters a little sooner than their own master.</summary>
    private static void ReturnWhileFlagged(ShardWorld world)
    {
        if (world.Persistence != Persistence.Aof)
            return;
        var master = CutReplicasOff(world, 1_000_000);
        world.Pass(world.Between(UnreadyAfter, 12_000));
        master.Replace(world.NodeTimeout + world.Between(1_000, 5_000));
        while (!master.IsRunning)
            world.Pass(250);
        Assert.NotNull(master.FailedAt);

        foreach (var replica in world.Members.Except([master]))
        {
            replica.CutUntil = world.Now + world.Between(0, world.NodeTimeout);
            replica.ApartUntil = replica.CutUntil + world.Between(0, world.NodeTimeout);
            if (world.OneIn(3))
                replica.KillAgent(world.Between(0, 10_000));
        }

        world.Recover();
        world.Pass(3 * world.NodeTimeout);

        world.RequireAllWrites();
        Assert.Same(master, world.Master);
    }

    /// <summary>A drain tries to evict the master every second, until the budget allows that.</summary>
    private static void Drain(ShardWorld world)
    {
        var master = CutReplicasOff(world, world.Between(10_000, 120_000));
        world.Pass(UnreadyAfter);
        master.IsEphemeral = true;
        for (var waited = 0; !world.TryEvict(master); waited += 1_000)
        {
            if (waited > 200_000)
                throw world.Fail("the drain hangs");
            world.Pass(1_000);
        }

        world.Recover();
        world.RequireAllWrites();
    }

    /// <returns>The master.</returns>
    private static ShardMember CutReplicasOff(ShardWorld world, int duration)
    {
        world.Start();
        world.Pass(3_000);
        var master = world.Master!;
        foreach (var replica in world.Members.Except([master]))
            replica.CutUntil = world.Now + duration;
        return master;
    }
}
