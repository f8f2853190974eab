using RedisInfra.Agent.Tests.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Sentinel;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>A master and its replicas, so that one story runs in a Sentinel set and in a Redis Cluster.</summary>
internal abstract class SimulatedShard
{
    public static TheoryData<string> Topologies => ["sentinel", "cluster"];

    public abstract World World { get; }

    /// <summary>The master before the fault.</summary>
    public SimulatedPod Master { get; private set; } = null!;

    public SimulatedPod[] Replicas { get; private set; } = [];

    /// <summary>The time after which a master that has gone silent is replaced.</summary>
    public abstract int FailoverTime { get; }

    /// <summary>Whether one of the replicas is a master now.</summary>
    public bool HasFailedOver => Replicas.Any(IsMaster);

    /// <summary>Whether an agent reports that the shard waits for its master.</summary>
#pragma warning disable RS0030 // The metrics are in memory, so the task has ended.
    public bool Complains => Replicas.Any(replica =>
        replica.Agent?.Supervisor.GetMetricsAsync().Result.Contains($"\n{AgentMetrics.AwaitsMaster} 1") is true);
#pragma warning restore RS0030

    protected abstract IEnumerable<SimulatedPod> Members { get; }

    /// <param name="hasAof">False for any persistence.</param>
    /// <param name="isCache">Whether the servers are declared as caches, which switches the rule off.</param>
    public static SimulatedShard Start(
        string topology, int seed, bool hasAof = false, bool isCache = false, Action<string>? trace = null)
    {
        SimulatedShard shard = topology == "cluster"
            ? new OfCluster(new(seed, hasAof ? Persistence.Aof : null) { Trace = trace })
            : new OfSet(new(hasAof ? (3 * seed) + (int)Persistence.Aof : seed) { DownAfter = 5_000, Trace = trace });
        foreach (var member in shard.Members.Where(_ => isCache))
            member.MountSettings(PodLayout.CacheLine);
        shard.Recover();
        shard.World.Pass(3_000);
        shard.NoteRoles();
        return shard;
    }

    public void NoteRoles()
    {
        Master = Members.Single(IsMaster);
        Replicas = [.. Members.Except([Master])];
    }

    /// <summary>The number of writes that <see cref="Master"/> has.</summary>
    public abstract int CountWrites();

    /// <summary>From now on, the world doesn't fail by itself when writes are lost.</summary>
    public abstract void AllowLosses();

    public abstract void CutOff(SimulatedPod pod, int duration);

    public abstract void Recover();

    /// <summary>The times of the acknowledged writes that the present master lacks.</summary>
    public abstract List<long> FindLostWrites();

    public void RecoverWithAllWrites()
    {
        Recover();
        Assert.Empty(FindLostWrites());
    }

    public void Congest(int duration)
    {
        foreach (var replica in Replicas)
            replica.CongestedUntil = World.Now + duration;
    }

    public void Always(int duration, Func<bool> condition)
    {
        for (var passed = 0; passed < duration; passed += 250)
        {
            World.Pass(250);
            Assert.True(condition(), $"after {passed} ms");
        }
    }

    protected abstract bool IsMaster(SimulatedPod pod);

    private sealed class OfCluster(ShardWorld world) : SimulatedShard
    {
        public override World World => world;

        public override int FailoverTime => world.NodeTimeout + 3_500;

        protected override IEnumerable<SimulatedPod> Members => world.Members;

        public override int CountWrites() => ((ShardMember)Master).Data.Count;

        public override void AllowLosses()
        {
        }

        public override void CutOff(SimulatedPod pod, int duration) =>
            ((ShardMember)pod).CutUntil = world.Now + duration;

        public override void Recover() => world.Start();

        public override List<long> FindLostWrites() => world.FindLostWrites();

        protected override bool IsMaster(SimulatedPod pod) => ((ShardMember)pod).IsMaster;
    }

    private sealed class OfSet(SetWorld world) : SimulatedShard
    {
        public override World World => world;

        /// <summary>If the Sentinels' votes are split, an agent promotes its member some seconds later.</summary>
        public override int FailoverTime => world.DownAfter + 10_000;

        protected override IEnumerable<SimulatedPod> Members => world.Members;

        public override int CountWrites() => ((SetMember)Master).Data;

        /// <summary>A second client stays with the master, whatever the Sentinels say.</summary>
        public override void AllowLosses()
        {
            world.MayLoseWrites = true;
            world.ConnectedMember = (SetMember)Master;
        }

        public override void CutOff(SimulatedPod pod, int duration)
        {
            world.Datacenter.Put(pod, new(pod.Host, Zone: null));
            world.Datacenter.CutOff(new(Contract.Placement.FailureDomainKind.Node, pod.Host), Traffic.Peers, duration);
        }

        public override void Recover() => world.Recover();

        public override List<long> FindLostWrites() => [.. world.FindLostWrites().Select(write => write.At)];

        protected override bool IsMaster(SimulatedPod pod) => ((SetMember)pod).IsMaster;
    }
}
