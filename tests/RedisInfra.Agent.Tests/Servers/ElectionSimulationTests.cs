using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>
/// A master with an AOF hangs, is killed, is cut off or loses its power, often after its replicas have fallen behind.
/// No write that was 20 s old at that fault is missing afterwards, and nobody waits while a replica is good enough.
/// </summary>
[Trait("Category", "Slow")]
public sealed class ElectionSimulationTests(ITestOutputHelper output)
{
    private const int Count = 6;
    private const int SafeAge = 20_000;

    /// <summary>A replica that was behind for at most this time must be elected.</summary>
    private const int HarmlessLag = 7_000;

    /// <summary>Shorter than the time after which an agent restarts a hanging server.</summary>
    private const int Absence = 50_000;

    private enum Fault
    {
        Hang,
        Kill,
        Cut,
        PowerFailure,
    }

    public static TheoryData<string> Topologies => SimulatedShard.Topologies;

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Failover_AFewSeeds_LosesNoOldWrite(string topology) =>
        Seeds.AllPass(0, 25, seed => Run(SimulatedShard.Start(topology, seed, hasAof: true)));

    [Theory]
    [MemberData(nameof(Topologies))]
    [Trait("Category", "Soak")]
    public void Failover_ManySeeds_LosesNoOldWrite(string topology)
    {
        List<string> outcomes = [];

        Seeds.ManyPass(seed => outcomes.Add(Run(SimulatedShard.Start(topology, seed, hasAof: true))));

        foreach (var (outcome, count) in outcomes.CountBy(outcome => outcome).OrderBy(pair => pair.Key))
            output.WriteLine($"{count,6} {outcome}");
    }

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Replay_OneSeed_HasTheSameTrace(string topology) => Seeds.Replay(
        output, (seed, trace) => Run(SimulatedShard.Start(topology, seed, hasAof: true, trace: trace)));

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Simulation_WithTheRuleSwitchedOff_FindsTheLoss(string topology) => Seeds.OneFailsWith(
        "old at the fault is lost", seed => Run(SimulatedShard.Start(topology, seed, hasAof: true, isCache: true)));

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Replica_IsBarredAndRestarts_StaysBarredAndSaysSo(string topology) => ForEach(topology, shard =>
    {
        shard.Congest(31_000);
        shard.World.Pass(30_000);
        Cause(shard, Fault.PowerFailure, 200_000);
        shard.World.Pass(1_000);

        foreach (var replica in shard.Replicas)
            replica.KillAgent(3_000);
        shard.Always(40_000, () => !shard.HasFailedOver);
        Assert.True(shard.Complains);

        foreach (var replica in shard.Replicas)
            replica.Replace(3_000);
        shard.Always(120_000, () => !shard.HasFailedOver);
        Assert.All(shard.Replicas, replica => Assert.NotNull(replica.Files.Find(PodLayout.ElectionBar)));

        shard.RecoverWithAllWrites();
        shard.World.Pass(3_000);
        Assert.All(shard.Replicas, replica => Assert.Null(replica.Files.Find(PodLayout.ElectionBar)));
        Assert.False(shard.Complains);
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Cache_IsFarBehindWhenItsMasterDies_FailsOver(string topology) => Seeds.AllPass(0, Count, seed =>
    {
        var shard = SimulatedShard.Start(topology, seed, isCache: true);
        shard.Congest(26_000);
        shard.World.Pass(25_000);
        Assert.DoesNotContain(shard.Replicas, replica => replica.IsReady);

        Cause(shard, Fault.PowerFailure, 1_000_000);
        shard.World.Pass(60_000);

        Assert.All(shard.Replicas, replica => Assert.True(replica.IsReady));
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_FailsRightAfterARollingRestart_IsReplacedInTime(string topology) => ForEach(topology, shard =>
    {
        foreach (var member in shard.Replicas.Append(shard.Master))
        {
            member.Delete();
            shard.Recover();
        }

        shard.NoteRoles();
        Cause(shard, Fault.PowerFailure, Absence);
        shard.World.Pass(shard.FailoverTime + 15_000);

        Assert.True(shard.HasFailedOver);
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_IsIdleAndFails_IsReplacedInTime(string topology) => ForEach(topology, shard =>
    {
        var world = shard.World;
        world.QuietUntil = long.MaxValue;
        world.Pass(world.Between(30_000, 60_000));

        Cause(shard, (Fault)world.Between(0, 4), Absence);
        world.Pass(shard.FailoverTime);

        Assert.True(shard.HasFailedOver);
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_FailsWhileDnsAndItsAgentAreDown_IsReplacedInTime(string topology) => ForEach(topology, shard =>
    {
        foreach (var replica in shard.Replicas)
        {
            shard.World.Datacenter.Put(replica, new("node", Zone: null));
            shard.World.Datacenter.CutOff(new(Contract.Placement.FailureDomainKind.Node, "node"), Traffic.Dns, 100_000);
        }

        shard.Master.KillAgent(100_000);
        shard.World.Pass(30_000);
        Cause(shard, Fault.PowerFailure, Absence);
        shard.World.Pass(shard.FailoverTime);

        Assert.True(shard.HasFailedOver);
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_HangsAndIsReplaced_AcknowledgesNothingAfterwards(string topology) => ForEach(topology, shard =>
    {
        var hungAt = shard.World.Now;

        Cause(shard, Fault.Hang, shard.FailoverTime + 2_500);
        shard.World.Pass(shard.FailoverTime + 10_000);

        shard.Recover();
        Assert.DoesNotContain(shard.FindLostWrites(), at => at > hungAt);
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_IsCutOff_StopsTakingWritesSoon(string topology) => ForEach(topology, shard =>
    {
        var cutAt = shard.World.Now;

        Cause(shard, Fault.Cut, 35_000);
        shard.World.Pass(40_000);

        shard.Recover();
        Assert.DoesNotContain(shard.FindLostWrites(), at => at > cutAt + 7_000);
    });

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Master_HangsAndIsGivenUp_StaysStoppedUntilItIsReplaced(string topology) => ForEach(topology, shard =>
    {
        var call = new AgentCall.GiveUpMaster();
        Assert.Equal(AgentOutcome.Refused, shard.World.Call(shard.Master, call).Outcome);
        shard.Congest(31_000);
        shard.World.Pass(30_000);
        Cause(shard, Fault.Hang, 1_000_000);
        shard.World.Pass(shard.FailoverTime + 5_000);

        Assert.Equal(AgentOutcome.Done, shard.World.Call(shard.Master, call).Outcome);

        shard.Always(30_000, () => !shard.Master.IsStarted);
        if (topology == "cluster")
            shard.Replicas[0].Execute(["CLUSTER", "FAILOVER", "TAKEOVER"]);
        foreach (var replica in shard.Replicas.Where(_ => topology != "cluster"))
            shard.World.Call(replica, new AgentCall.IgnoreLost([shard.Master.Host]));
        shard.World.Pass(20_000);
        Assert.True(shard.HasFailedOver && shard.Master.IsStarted);
        shard.Recover();
    });

    private static void ForEach(string topology, Action<SimulatedShard> story) =>
        Seeds.AllPass(0, Count, seed => story(SimulatedShard.Start(topology, seed, hasAof: true)));

    /// <returns>How the shard has passed the time without its master.</returns>
    private static string Run(SimulatedShard shard)
    {
        var world = shard.World;
        world.Pass(world.Between(0, 15_000));
        var lag = world.OneIn(3) ? 0 : world.Between(0, world.OneIn(3) ? HarmlessLag : 70_000);
        var overlap = lag == 0 || world.OneIn(2) ? 0 : world.Between(0, 30_000);
        var cause = lag == 0 ? "no lag" : HoldReplicasBack(shard, lag + overlap);
        world.Pass(lag);

        var fault = (Fault)world.Between(0, 4);
        var faultAt = world.Now;
        Cause(shard, fault, Absence);
        world.Pass(shard.FailoverTime);
        if (lag <= HarmlessLag && overlap == 0 && !shard.HasFailedOver)
            throw world.Fail($"no replica is elected after {fault} and {cause} of {lag} ms");

        world.Pass(Absence - shard.FailoverTime - 2_000);
        var outcome = shard.HasFailedOver ? "failed over" : shard.Complains ? "waits, and says so" : "waits";

        shard.Recover();
        if (shard.FindLostWrites() is [var oldest, ..] && faultAt - oldest >= SafeAge)
            throw world.Fail($"a write that was {faultAt - oldest} ms old at the fault is lost: {cause}, {fault}");
        return $"{cause}: {outcome}";
    }

    private static string HoldReplicasBack(SimulatedShard shard, int duration)
    {
        var world = shard.World;
        var kind = world.Between(0, 3);
        world.Log($"the replicas are held back in way {kind} for {duration} ms");
        foreach (var replica in shard.Replicas)
        {
            if (kind == 0)
                replica.CongestedUntil = world.Now + duration;
            else if (kind == 1)
                replica.FrozenUntil = world.Now + duration;
            else
                shard.CutOff(replica, duration);
        }

        return new[] { "a slow link", "a hanging replica", "a replica's cut" }[kind];
    }

    private static void Cause(SimulatedShard shard, Fault fault, int duration)
    {
        shard.World.Log($"{fault} of {shard.Master.Host}");
        shard.AllowLosses();
        if (fault is Fault.Cut or Fault.PowerFailure)
            shard.CutOff(shard.Master, duration);
        if (fault == Fault.PowerFailure)
            shard.Master.Replace(duration);
        if (fault == Fault.Kill)
            shard.Master.Crash(duration);
        if (fault == Fault.Hang)
            shard.Master.FrozenUntil = shard.World.Now + duration;
    }
}
