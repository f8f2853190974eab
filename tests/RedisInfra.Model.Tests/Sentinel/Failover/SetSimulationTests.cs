using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Model.Tests.Sentinel.Failover;

/// <summary>
/// Pods stop, servers crash and hang, disks are lost and networks split. In every run, no member with keys copies one
/// without, and the set recovers. A failure names its seed, and <see cref="Run"/> replays it: set
/// <see cref="SetWorld.Log"/> to see what happens.
/// </summary>
public sealed class SetSimulationTests
{
    [Fact]
    public void Planners_AnyFaults_KeepTheKeys_AndRecover() => RunAll(0, 300);

    [Fact]
    [Trait("Category", "Default")]
    public void Planners_AnyFaultsInMoreRuns_KeepTheKeys_AndRecover() => RunAll(300, 700);

    [Fact]
    [Trait("Category", "Slow")]
    public void Planners_AnyFaultsInManyRuns_KeepTheKeys_AndRecover() => RunAll(1_000, 10_000);

    [Fact]
    public void Simulation_WhenAbsentMembersDoNotCount_FindsTheLoss()
    {
        static MemberDecision Plan(MemberTurn turn) => MemberPlanner.Next(
            turn with { Set = turn.Set with { DeclaredMembers = [.. turn.Set.Running.Select(one => one.Host)] } });

        static void LoseReplicas(SetWorld world)
        {
            Start(world).MayLoseWrites = true;
            var master = world.Master;
            foreach (var server in world.Servers)
                server.Crash(server == master ? 30_000 : 1_000, losesFiles: server != master);
            world.Recover();
        }

        LoseReplicas(new(0));
        var failure = Assert.Throws<InvalidOperationException>(() => LoseReplicas(new(0, Plan)));
        Assert.Contains("which has none", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Simulation_WhenSentinelsHandOver_FindsTheLoss_IfTheyArePatient()
    {
        static void HandOver(SetWorld world)
        {
            Start(world).Pass(10_000);
            var master = world.Master!;
            master.KillAgent(60_000);
            master.Pause = (world.Now, world.Now + 25_000);
            world.Pass(1_000);
            world.Begin(world.Sentinels[0].FailOver(isForced: true));
            world.Recover();
        }

        // The old master has lost its replicas when the pause ends.
        var seed = Enumerable.Range(0, 100).First(one => !new SetWorld(one).NeedsReplica);
        HandOver(new(seed) { DownAfter = 5_000 });
        var failure = Assert.Throws<InvalidOperationException>(() => HandOver(new(seed) { DownAfter = 60_000 }));
        Assert.Contains("acknowledged writes are lost", failure.Message, StringComparison.Ordinal);
    }

    internal static void Run(SetWorld world, int seed)
    {
        Start(world);
        if (seed % 10 == 0)
        {
            CrashMaster(world);
        }
        else
        {
            world.MayLoseWrites = seed % 10 > 4;
            var end = world.Now;
            for (var left = world.Between(1, 7); left > 0; left--)
            {
                var duration = world.Duration();
                if (world.MayLoseWrites)
                    Fault(world, duration);
                else
                    StopPods(world);
                end = Math.Max(end, world.MayLoseWrites ? world.Now + duration : 0);
                world.Pass(world.Between(0, world.OneIn(2) ? 1_500 : 15_000));
            }

            world.Pass((int)Math.Max(0, end - world.Now));
        }

        world.Recover();
    }

    private static void RunAll(int first, int count)
    {
        foreach (var seed in Enumerable.Range(first, count))
            Run(new(seed), seed);
    }

    /// <summary>Creates the set, and lets all members have keys.</summary>
    private static SetWorld Start(SetWorld world)
    {
        world.Recover();
        world.Pass(world.Between(1_000, 3_000));
        return world;
    }

    /// <summary>
    /// Nothing is lost after the crash. If Sentinels only wait for a second, about one in 3,000 other seeds would fail:
    /// they and an agent promote different replicas at the same moment.
    /// </summary>
    private static void CrashMaster(SetWorld world)
    {
        world.HasJustCrashed = true;
        world.Master!.Crash(world.OneIn(2) ? world.Between(0, 2_000) : world.Duration());
        world.Pass(3_000);
        if (world.Master is null)
            throw world.Failure("the crashed master isn't replaced");
    }

    /// <summary>What must cost no write: pods stop as planned, and a killed agent is back within 3 seconds.</summary>
    private static void StopPods(SetWorld world)
    {
        var (kind, target) = (world.Between(0, 8), Pick(world));
        if (kind == 0)
            KillAgent(world, world.Nodes[world.Between(0, world.Nodes.Length)], world.Between(100, 3_000));
        if (kind == 1)
            world.Sentinels[world.Between(0, world.Sentinels.Length)].Restart(world.Duration());
        foreach (var server in world.Servers.Where(one => kind == 2 || one == target || (kind == 3 && world.OneIn(2))))
        {
            if (world.HasLog || world.HasSnapshots || world.Servers.Any(one => one != server && Stays(one)))
                Stop(world, server);
        }

        static bool Stays(SimulatedServer one) =>
            one is { Phase: MemberPhase.Running, HasJoined: true, IsLeaving: false };
    }

    private static void Fault(SetWorld world, int duration)
    {
        var (kind, server, until) = (world.Between(0, 11), Pick(world), world.Now + duration);
        var some = world.Nodes.Where(one => one == server || world.OneIn(3)).ToList();
        world.Log?.Invoke($"Fault {kind} for {duration} ms: {server.Host}, or "
            + string.Join(' ', some.Select(one => one.Host)));
        switch (kind)
        {
            case 0 or 1:
                server.Crash(kind == 0 ? duration : world.Between(0, 1_000));
                break;
            case 2 or 3:
                foreach (var one in kind == 2 ? [server] : some.OfType<SimulatedServer>())
                {
                    one.Crash(duration, losesFiles: world.OneIn(2));
                    one.KillAgent(duration);
                }

                break;
            case 4 or 5:
                foreach (var one in kind == 4 ? [server] : some)
                    one.CutOffUntil = until;
                break;
            case 6:
                server.FrozenUntil = server.Phase == MemberPhase.Stopped ? 0 : until;
                break;
            case 7:
                server.FullUntil = until;
                break;
            case 8:
                some.ForEach(one => one.KillAgent(duration));
                break;
            case 9:
                foreach (var one in world.Sentinels.Where(_ => !world.OneIn(3)))
                    one.Restart(duration);
                break;
            default:
                StopPods(world);
                break;
        }
    }

    private static SimulatedServer Pick(SetWorld world) =>
        world.Servers.FirstOrDefault(one => one.IsMaster && world.OneIn(2))
        ?? world.Servers[world.Between(0, world.Servers.Length)];

    private static void KillAgent(SetWorld world, SimulatedNode node, int downFor)
    {
        world.Log?.Invoke($"The agent of {node.Host} is killed for {downFor} ms");
        node.KillAgent(downFor);
    }

    private static void Stop(SetWorld world, SimulatedServer server)
    {
        if (server.Phase == MemberPhase.Stopped)
            return;
        world.Log?.Invoke($"The pod of {server.Host} is to stop");
        server.StopIn(MemberPlanner.StopWithin.TotalMilliseconds);
    }
}
