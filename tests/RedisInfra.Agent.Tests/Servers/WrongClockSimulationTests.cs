using RedisInfra.Agent.Tests.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>Replicas whose clocks differ from their master's, in a Sentinel set and in a Redis Cluster.</summary>
[Trait("Category", "Default")]
public sealed class WrongClockSimulationTests
{
    private const int Count = 20;
    private const int Hour = 3_600_000;

    /// <summary>The simulated network loses some messages.</summary>
    private const int Requests = 30;

    public static TheoryData<string> Topologies => ["sentinel", "cluster"];

    [Theory]
    [InlineData("sentinel", Hour, "ahead of")]
    [InlineData("sentinel", -35_000, "behind")]
    [InlineData("cluster", 35_000, "ahead of")]
    [InlineData("cluster", -Hour, "behind")]
    public void Request_AllReplicasHaveWrongClocks_IsRefusedUntilOneIsRight(
        string topology, int clockError, string direction) => Run(topology, shard =>
    {
        Array.ForEach(shard.Replicas, replica => replica.ClockError = clockError);

        Assert.Contains(shard.RequestSwitchover(), reply => reply.Message.Contains($"{direction} its master's"));
        Assert.Same(shard.Master, shard.FindMaster());

        shard.Replicas[^1].ClockError = 29_000;
        shard.RequestSwitchover();

        Assert.Same(shard.Replicas[^1], shard.FindMaster());
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_StopsAndAllReplicasHaveWrongClocks_StillSwitchesOver(string topology) => Run(topology, shard =>
    {
        Array.ForEach(shard.Replicas, replica => replica.ClockError = Hour);

        shard.Master.Delete();
        shard.World.Pass(20_000);

        Assert.Contains(shard.Log, line => line.Contains($"agent of {shard.Master.Host}: SwitchOver"));
        Assert.Contains(shard.FindMaster(), shard.Replicas);
    });

    [Fact]
    public void Master_OfASetStops_PrefersAReplicaWithTheRightClock() => Run("sentinel", shard =>
    {
        Array.ForEach(shard.Replicas[..^1], replica => replica.ClockError = Hour);

        shard.Master.Delete();
        shard.World.Pass(20_000);

        Assert.Same(shard.Replicas[^1], shard.FindMaster());
    });

    private static void Run(string topology, Action<Shard> story) =>
        Seeds.AllPass(0, Count, seed => story(topology == "cluster" ? InCluster(seed) : InSet(seed)));

    private static Shard InSet(int seed)
    {
        List<string> log = [];
        var world = new SetWorld(seed) { DownAfter = 5_000, Trace = log.Add };
        world.Recover();
        world.Pass(3_000);
        return new(world, world.Master!, [.. world.Members.Except([world.Master!])], () => world.Master, log);
    }

    private static Shard InCluster(int seed)
    {
        List<string> log = [];
        var world = new ShardWorld(seed) { Trace = log.Add };
        world.Start();
        world.Pass(3_000);
        return new(world, world.Master!, [.. world.Members.Except([world.Master!])], () => world.Master, log);
    }

    /// <param name="Master">The master at the beginning.</param>
    private sealed record Shard(
        World World, SimulatedPod Master, SimulatedPod[] Replicas, Func<SimulatedPod?> FindMaster, List<string> Log)
    {
        public List<AgentReply> RequestSwitchover()
        {
            List<AgentReply> replies = [];
            while (replies.Count < Requests && FindMaster() == Master)
            {
                replies.Add(World.Call(Master, new AgentCall.SwitchOver(Replica: null)));
                World.Pass(3_000);
            }

            return replies;
        }
    }
}
