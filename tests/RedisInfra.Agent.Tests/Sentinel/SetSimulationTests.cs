using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Placement;
using RedisInfra.Contract.Pods;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Sentinel;

/// <summary>
/// Pods stop, servers crash and hang, disks are lost and networks split. In every run, no member with keys copies a
/// member without keys, and the set recovers.
/// </summary>
public sealed class SetSimulationTests(ITestOutputHelper output)
{
    [Fact]
    [Trait("Category", "Default")]
    public void Agents_AFewSeeds_KeepTheKeysAndRecover() => Seeds.AllPass(0, 60, seed => Run(new(seed)));

    [Fact]
    [Trait("Category", "Soak")]
    public void Agents_ManySeeds_KeepTheKeysAndRecover() => Seeds.ManyPass(seed => Run(new(seed)));

    [Fact]
    public void Master_EndsRightAfterItsSwitchover_IsNotReplacedByAReplicaThatIsBehind() => Seeds.AllPass(0, 30, seed =>
    {
        var world = Start(new(seed) { DownAfter = 5_000 });
        var master = world.Master!;
        var successor = world.Members.First(member => member != master);
        var behind = world.Members.Except([master, successor]).ToList();
        behind.ForEach(replica => replica.FrozenUntil = long.MaxValue);
        master.Write();

        master.Delete();
        for (var left = 20_000; left > 0 && !successor.IsMaster; left--)
            world.Pass(1);
        master.Replace(30_000);
        behind.ForEach(replica => replica.FrozenUntil = 0);
        if (behind.Count > 0 && world.OneIn(2))
            successor.Delete();

        world.Recover();
        Assert.Empty(world.FindLostWrites());
    });

    [Fact]
    public void Replica_IsPromotedWhileItsAgentWaitsForAnAnswer_DoesNotStop() => Seeds.AllPass(0, 5, seed =>
    {
        var world = Start(new(seed) { MayLoseWrites = true });
        var master = world.Master!;
        var replica = world.Members.First(member => member != master);

        // A replica waits for a second before it stops. One slow query begins in that second, and ends after it.
        replica.Delete();
        world.Pass(500);
        world.Sentinels[0].AgentDelay = 900;
        world.Pass(500);
        master.Follow(replica.Host);
        replica.Promote();
        world.Pass(1_500);

        Assert.True(replica.IsMaster);
    });

    [Fact]
    public void Set_RestartsAndTheLastMasterCannotReadItsTerms_PromotesNoOtherUntilTheFileIsDeleted()
    {
        var world = Start(new((int)Persistence.Aof) { MayLoseWrites = true });
        var master = world.Master!;
        foreach (var member in world.Members)
            member.Replace(5_000);
        master.Files.Put(PodLayout.Terms, "{");
        foreach (var sentinel in world.Sentinels)
            sentinel.Replace(200_000);

        world.Pass(190_000);
        Assert.DoesNotContain(world.Members, member => member.IsMaster);

        master.Files.Delete(PodLayout.Terms);
        master.Replace(1_000);
        world.Recover();
    }

    [Fact]
    public void Replica_CannotReadItsTerms_FollowsTheMasterAndWritesThemAgain()
    {
        var world = Start(new((int)Persistence.Aof));
        var replica = world.Members.First(member => member != world.Master);
        replica.Replace(1_000);
        replica.Files.Put(PodLayout.Terms, "{");

        world.Recover();

        Assert.NotEqual("{", replica.Files.Read(PodLayout.Terms));
    }

    [Fact]
    public void Replay_OneSeed_HasTheSameTrace() =>
        Seeds.Replay(output, (seed, trace) => Run(new(seed) { Trace = trace }));

    [Fact]
    public void Simulation_WhenAbsentMembersDoNotCount_FindsTheLoss()
    {
        LoseReplicas(forgetsMaster: false);

        var failure = Assert.Throws<SimulationFailure>(() => LoseReplicas(forgetsMaster: true));

        Assert.Contains("which has none", failure.Message, StringComparison.Ordinal);

        static void LoseReplicas(bool forgetsMaster)
        {
            var world = Start(new((int)Persistence.Aof) { MayLoseWrites = true });
            var replicas = world.Members.Except([world.Master!]).ToList();
            world.Master!.Replace(30_000);
            foreach (var replica in replicas)
            {
                replica.Replace(1_000, losesVolume: true);
                if (forgetsMaster)
                    replica.MountList(PodLayout.Members, replicas.Select(member => member.Host));
            }

            world.Recover();
        }
    }

    [Fact]
    public void Simulation_WhenPatientSentinelsDoTheSwitchover_FindsTheLoss()
    {
        // The old master has lost its replicas when the pause ends, so it must not need one for a write.
        var seed = Enumerable.Range(0, 100).First(seed => !new SetWorld(seed).NeedsReplica);
        SwitchOver(new(seed) { DownAfter = 5_000 });

        var failure = Assert.Throws<SimulationFailure>(() => SwitchOver(new(seed) { DownAfter = 60_000 }));

        Assert.Contains("acknowledged writes are lost", failure.Message, StringComparison.Ordinal);

        static void SwitchOver(SetWorld world)
        {
            Start(world).Pass(10_000);
            var master = world.Master!;
            master.KillAgent(60_000);
            master.Pause = (world.Now, world.Now + 25_000);
            world.Pass(1_000);
            world.Begin(world.Sentinels[0].FailOver(isForced: true));
            world.Recover();
        }
    }

    /// <summary>
    /// Of twenty seeds, ten have faults of nodes and zones, one crashes the master, four stop pods as planned, and five
    /// have any faults of single pods.
    /// </summary>
    private static void Run(SetWorld world)
    {
        if (world.Seed % 20 >= 10)
        {
            new SetOnNodes(world).Run();
            return;
        }

        Start(world);
        switch (world.Seed % 10)
        {
            case 0:
                CrashMaster(world);
                break;
            case <= 4:
                Repeat(world, () => StopPods(world));
                break;
            default:
                world.MayLoseWrites = true;
                var faultsEndAt = world.Now;
                Repeat(world, () => faultsEndAt = Math.Max(faultsEndAt, world.Now + Fault(world)));
                world.Pass((int)Math.Max(0, faultsEndAt - world.Now));
                break;
        }

        world.Recover();
    }

    /// <summary>Creates the set, and lets all members have keys.</summary>
    private static SetWorld Start(SetWorld world)
    {
        world.Recover();
        world.Pass(world.Between(1_000, 3_000));
        return world;
    }

    private static void Repeat(SetWorld world, Action disturb)
    {
        for (var left = world.Between(1, 7); left > 0; left--)
        {
            disturb();
            world.Pass(world.Between(0, world.OneIn(2) ? 1_500 : 15_000));
        }
    }

    /// <summary>No write is lost after the crash.</summary>
    private static void CrashMaster(SetWorld world)
    {
        world.HasJustCrashed = true;
        world.Master!.Crash(world.OneIn(2) ? world.Between(0, 2_000) : world.Duration());
        world.Pass(3_000);
        if (world.Master is null)
            throw world.Fail("the crashed master isn't replaced");
    }

    /// <summary>What must cost no write: pods stop as planned, and a killed agent is back within 3 seconds.</summary>
    private static void StopPods(SetWorld world)
    {
        List<SetMember> targets = [PickMember(world)];
        switch (world.Between(0, 8))
        {
            case 0:
                world.Pick(world.Pods).KillAgent(world.Between(100, 3_000));
                break;
            case 1:
                world.Pick(world.Sentinels).Replace(world.Duration());
                break;
            case 2:
                targets.AddRange(world.Members);
                break;
            case 3:
                targets.AddRange(world.Members.Where(_ => world.OneIn(2)));
                break;
        }

        foreach (var member in targets.Where(member => member.IsStarted))
        {
            var hasOtherCopy = world.Members.Any(other => other != member && other.ObeysSentinels && !other.IsLeaving);
            if (world.Persistence != Persistence.None || hasOtherCopy)
                member.Delete();
        }
    }

    /// <returns>The duration of the fault.</returns>
    private static int Fault(SetWorld world)
    {
        var kind = world.Between(0, 12);
        var duration = world.Duration();
        var member = PickMember(world);
        var several = world.Pods.Where(pod => pod == member || world.OneIn(3)).ToList();
        world.Log($"fault {kind} for {duration} ms: {member.Host}, or {string.Join(' ', several.Select(p => p.Host))}");
        switch (kind)
        {
            case 0 or 1:
                member.Crash(kind == 0 ? duration : world.Between(0, 1_000));
                break;
            case 2 or 3:
                foreach (var lost in kind == 2 ? [member] : several.OfType<SetMember>())
                    lost.Replace(duration, losesVolume: world.OneIn(2));
                break;
            case 4 or 5:
                foreach (var pod in kind == 4 ? [member] : several)
                    world.CutOff(pod, duration);
                break;
            case 6:
                member.FrozenUntil = member.IsStarted ? world.Now + duration : 0;
                break;
            case 7:
                member.Files.FullUntil = world.Now + duration;
                break;
            case 8:
                several.ForEach(pod => pod.KillAgent(duration));
                break;
            case 9:
                foreach (var sentinel in world.Sentinels.Where(_ => !world.OneIn(3)))
                    sentinel.Replace(duration);
                break;
            case 10:
                member.CongestedUntil = world.Now + duration;
                break;
            default:
                StopPods(world);
                break;
        }

        return duration;
    }

    private static SetMember PickMember(SetWorld world) =>
        world.Members.FirstOrDefault(member => member.IsMaster && world.OneIn(2)) ?? world.Pick(world.Members);
}
