using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>The simulated shard gets or gives away a slot, and its master fails meanwhile.</summary>
[Trait("Category", "Default")]
public sealed class MoveHoldSimulationTests
{
    private const int Count = 8;
    private const string NoFailover = "cluster-replica-no-failover";

    [Fact]
    public void Destination_FailsAheadOfItsReplicas_KeepsTheMovedKeys() =>
        Seeds.AllPass(0, Count, seed => FailAfterHandoff(Start(seed), isHeld: true));

    [Fact]
    public void Destination_WithoutAHold_FindsTheLoss() =>
        Seeds.OneFailsWith("writes are lost", seed => FailAfterHandoff(Start(seed), isHeld: false));

    [Fact]
    public void Destination_FailsWhileTheSourceHasTheSlots_IsReplaced() => Seeds.AllPass(0, Count, seed =>
    {
        var world = Start(seed);
        var master = world.Master!;
        Hold(world, Arriving(world));

        master.Replace(downFor: 1_000_000);
        world.Pass(world.NodeTimeout + 6_000);

        Assert.NotNull(world.Master);
    });

    [Fact]
    public void Destination_IsCutOffDuringAnImport_CancelsItBeforeTheFence() => Seeds.AllPass(0, Count, seed =>
    {
        var world = Start(seed);
        var master = world.Master!;
        master.Import = "task";

        master.CutUntil = world.Now + 10_000;
        world.Pass(8_000);

        Assert.False(world.Write(master));
        Assert.Null(master.Import);
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Source_Fails_IsOnlyAwaitedWithOpenSlotsAndALease(bool hasOpenSlot) => Seeds.AllPass(0, Count, seed =>
    {
        var world = Start(seed);
        var hold = new MoveHold(new Dictionary<string, string>(), [ShardWorld.IdOf(world.Others)]);
        Hold(world, hold);
        world.HasOpenSlot = hasOpenSlot;

        world.Master!.Replace(downFor: 1_000_000);
        for (var renewal = 0; renewal < 10; renewal++)
        {
            world.Pass(5_000);
            Hold(world, hold);
        }

        Assert.Equal(hasOpenSlot, world.Master is null);
        world.Pass(30_000);
        Assert.NotNull(world.Master);
    });

    [Fact]
    public void Run_IsKilled_LeavesNoHoldAndNoChangedDirective() => Seeds.AllPass(0, Count, seed =>
    {
        var world = Start(seed);
        var master = world.Master!;
        Hold(world, Arriving(world));
        Assert.Equal("always", master.SettingOf("appendfsync"));
        Assert.Empty(world.Call(master, new AgentCall.FindDrift()).Drift!);
        Assert.All(world.Members.Except([master]), replica => Assert.Equal("yes", replica.SettingOf(NoFailover)));
        world.HasSlotMoved = true;
        world.Pick(world.Members).KillAgent(1_000);

        world.Pass(45_000);

        Assert.All(world.Members, member =>
        {
            Assert.Equal("everysec", member.SettingOf("appendfsync"));
            Assert.NotEqual("yes", member.SettingOf(NoFailover));
            Assert.Null(member.Files.Find(PodLayout.MoveHold));
        });
    });

    private static ShardWorld Start(int seed)
    {
        var world = new ShardWorld(seed, Persistence.Aof);
        world.Start();
        world.Pass(3_000);
        return world;
    }

    private static MoveHold Arriving(ShardWorld world) =>
        new(new Dictionary<string, string> { [ShardWorld.IdOf(world.Others)] = "100" }, []);

    private static void Hold(ShardWorld world, MoveHold hold)
    {
        foreach (var member in world.Members.Where(member => member.IsRunning))
            Assert.Equal(AgentReply.Done, world.Call(member, new AgentCall.HoldForMove(hold)));
    }

    /// <summary>The run is killed too. The moved keys count as a write, because the source deletes them.</summary>
    private static void FailAfterHandoff(ShardWorld world, bool isHeld)
    {
        var master = world.Master!;
        var replicas = world.Members.Except([master]).ToList();
        if (isHeld)
            Hold(world, Arriving(world));
        replicas.ForEach(replica => replica.CongestedUntil = world.Now + 4_000);
        Assert.True(world.Write(master));
        world.HasSlotMoved = true;

        world.Pass(world.Between(0, 3_000));
        master.Replace(downFor: 100_000);
        if (world.OneIn(2))
            world.Pick(replicas).KillAgent(world.Between(0, 60_000));

        world.Recover();
        world.RequireAllWrites();
    }
}
