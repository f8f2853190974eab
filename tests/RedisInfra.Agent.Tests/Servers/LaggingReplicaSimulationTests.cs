using RedisInfra.Agent.Tests.Harness;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>Replicas whose links are up, but that fall behind, in a Sentinel set and in a Redis Cluster.</summary>
public sealed class LaggingReplicaSimulationTests
{
    private const int Count = 5;

    /// <summary>The limit, the next write, and some questions that the simulated network loses.</summary>
    private const int UnreadyAfter = 25_000;

    /// <summary>The first switchover has failed by then.</summary>
    private const int HeldAfter = 8_000;

    public static TheoryData<string> Topologies => SimulatedShard.Topologies;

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
    public void Master_StopsAndItsSwitchoverFails_HoldsWritesAndKeepsTrying(string topology) => Run(topology, shard =>
    {
        StopMasterWhileCongested(shard, 18_000);
        var writes = shard.CountWrites();

        shard.Always(8_000, () => shard.CountWrites() == writes);

        shard.RecoverWithAllWrites();
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_HoldsWritesAndOnlyItsAgentRestarts_TakesWritesAgain(string topology) => Run(topology, shard =>
    {
        StopMasterWhileCongested(shard, 200_000);
        var writes = shard.CountWrites();

        shard.Master.RestartOnlyAgent();
        shard.World.Pass(20_000);

        Assert.True(shard.CountWrites() > writes);
    });

    /// <summary>The pod is deleted right after the first write that the replicas lack.</summary>
    private static void StopMasterWhileCongested(SimulatedShard shard, int duration)
    {
        shard.Congest(duration);
        var writes = shard.CountWrites();
        while (shard.CountWrites() == writes)
            shard.World.Pass(50);

        // The duration counts from the deletion, however late that write was.
        shard.Congest(duration);
        shard.Master.Delete();
        shard.World.Pass(HeldAfter);
    }

    private static void Run(string topology, Action<SimulatedShard> story) =>
        Seeds.AllPass(0, Count, seed => story(SimulatedShard.Start(topology, seed)));
}
