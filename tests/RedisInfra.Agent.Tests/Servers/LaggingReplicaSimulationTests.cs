using RedisInfra.Agent.Tests.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>Replicas whose links are up, but that fall behind, in a Sentinel set and in a Redis Cluster.</summary>
public sealed class LaggingReplicaSimulationTests
{
    private const int Count = 20;

    /// <summary>The limit, the next write, and some questions that the simulated network loses.</summary>
    private const int UnreadyAfter = 25_000;

    /// <summary>The first switchover has failed by then.</summary>
    private const int HeldAfter = 8_000;

    public static TheoryData<string> Topologies => ["sentinel", "cluster"];

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Drain_TheReplicasAreFarBehind_WaitsAndLosesNoWrite(string topology) => Run(topology, shard =>
    {
        shard.Congest(90_000);
        shard.World.Pass(UnreadyAfter);
        shard.Always(60_000, () => shard.Master.IsReady && !shard.Replicas.Any(replica => replica.IsReady));

        shard.World.Pass(10_000);
        Assert.All(shard.Replicas, replica => Assert.True(replica.IsReady));
        shard.Master.Delete();

        shard.RecoverWithAllWrites();
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Replica_IsBehindForSomeSeconds_StaysReady(string topology) => Run(topology, shard =>
    {
        shard.Congest(8_000);

        shard.Always(30_000, () => shard.Replicas.All(replica => replica.IsReady));
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Replica_TheAgentOfItsMasterIsDown_KeepsItsReadiness(string topology) => Run(topology, shard =>
    {
        shard.Master.KillAgent(30_000);
        shard.Always(45_000, () => shard.Replicas.All(replica => replica.IsReady));

        shard.Congest(200_000);
        shard.World.Pass(UnreadyAfter);
        shard.Master.KillAgent(30_000);
        shard.Always(45_000, () => !shard.Replicas.Any(replica => replica.IsReady));
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Replica_IsFarBehindWhenItsMasterDies_IsPromotedAndReady(string topology) => Run(topology, shard =>
    {
        shard.Congest(UnreadyAfter + 1_000);
        shard.World.Pass(UnreadyAfter);
        (shard.World as SetWorld)?.MayLoseWrites = true;

        shard.Master.Replace(downFor: 1_000_000);
        shard.World.Pass(60_000);

        Assert.All(shard.Replicas, replica => Assert.True(replica.IsReady));
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_StopsAndItsSwitchoverFails_HoldsWritesAndKeepsTrying(string topology) => Run(topology, shard =>
    {
        shard.StopMasterWhileCongested(18_000);
        var writes = shard.CountWrites();

        shard.Always(8_000, () => shard.CountWrites() == writes);

        shard.RecoverWithAllWrites();
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_HoldsWritesAndOnlyItsAgentRestarts_TakesWritesAgain(string topology) => Run(topology, shard =>
    {
        shard.StopMasterWhileCongested(200_000);
        var writes = shard.CountWrites();

        shard.Master.RestartOnlyAgent();
        shard.World.Pass(20_000);

        Assert.True(shard.CountWrites() > writes);
    });

    private static void Run(string topology, Action<Shard> story) =>
        Seeds.AllPass(0, Count, seed => story(topology == "cluster" ? InCluster(seed) : InSet(seed)));

    private static Shard InSet(int seed)
    {
        var world = new SetWorld(seed) { DownAfter = 5_000 };
        world.Recover();
        world.Pass(3_000);
        var master = world.Master!;
        return new(world, master, [.. world.Members.Except([master])], () => master.Data, () =>
        {
            world.Recover();
            Assert.Empty(world.FindLostWrites());
        });
    }

    private static Shard InCluster(int seed)
    {
        var world = new ShardWorld(seed);
        world.Start();
        world.Pass(3_000);
        var master = world.Master!;
        return new(world, master, [.. world.Members.Except([master])], () => master.Data.Count, () =>
        {
            world.Recover();
            world.RequireAllWrites();
        });
    }

    /// <param name="Master">The master before the fault.</param>
    /// <param name="CountWrites">The number of writes that this master has.</param>
    private sealed record Shard(
        World World, SimulatedPod Master, SimulatedPod[] Replicas, Func<int> CountWrites, Action RecoverWithAllWrites)
    {
        public void Congest(int duration)
        {
            foreach (var replica in Replicas)
                replica.CongestedUntil = World.Now + duration;
        }

        /// <summary>The pod is deleted right after the first write that the replicas lack.</summary>
        public void StopMasterWhileCongested(int duration)
        {
            Congest(duration);
            var writes = CountWrites();
            while (CountWrites() == writes)
                World.Pass(50);

            // The duration counts from the deletion, however late that write was.
            Congest(duration);
            Master.Delete();
            World.Pass(HeldAfter);
        }

        public void Always(int duration, Func<bool> condition)
        {
            for (var passed = 0; passed < duration; passed += 250)
            {
                World.Pass(250);
                Assert.True(condition(), $"after {passed} ms");
            }
        }
    }
}
