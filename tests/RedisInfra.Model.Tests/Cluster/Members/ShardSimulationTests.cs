using RedisInfra.Model.Cluster.Members;

namespace RedisInfra.Model.Tests.Cluster.Members;

/// <summary>
/// Pods stop, servers crash and load slowly, disks are lost, damaged and full, and networks split. In every run, no
/// member with the data copies one without, and the shard recovers. A failure names its seed, and <see cref="Run"/>
/// replays it: set <see cref="ShardWorld.Log"/> to see what happens.
/// </summary>
public sealed class ShardSimulationTests
{
    [Fact]
    public void Planners_AnyFaults_KeepTheKeys_AndRecover() => Assert.Empty(Failures(0, 300, seed => new(seed)));

    [Fact]
    [Trait("Category", "Default")]
    public void Planners_AnyFaultsInMoreRuns_KeepTheKeys_AndRecover() =>
        Assert.Empty(Failures(300, 700, seed => new(seed)));

    [Fact]
    [Trait("Category", "Slow")]
    public void Planners_AnyFaultsInManyRuns_KeepTheKeys_AndRecover() =>
        Assert.Empty(Failures(1_000, 10_000, seed => new(seed)));

    [Fact]
    public void Simulation_WhenSilentReplicasDoNotCount_FindsTheLoss() => Finds("which has none", seed => new(seed)
    {
        PlanStart = (turn, answers) => StartPlanner.Next(
            turn, turn.Names.Mates.Union(answers.Keys).ToDictionary(
                host => host, host => answers.GetValueOrDefault(host) ?? new(Nodes: null))),
    });

    [Fact]
    public void Simulation_WithoutAHandover_FindsTheLoss() => Finds("writes are lost", seed => new(seed)
    {
        PlanHandover = (turn, answers) => HandoverPlanner.Next(turn with { Replicas = [] }, answers),
    });

    [Fact]
    public void Simulation_WhenAnyReplicaMayReplaceALog_FindsTheLoss() => Finds("writes are lost", seed => new(seed)
    {
        PlanStart = (turn, answers) => StartPlanner.Next(
            turn is { Saved: SavedData.Log log, Mark: { } mark }
                ? turn with { Mark = mark with { LogBytes = log.Bytes } } : turn,
            answers),
    });

    [Fact]
    public void Simulation_WhenOnlyTheSnapshotNamesAHistory_FindsTheLoss() => Finds("writes are lost", seed => new(seed)
    {
        PlanStart = (turn, answers) => StartPlanner.Next(turn with { ReplicationId = null }, answers),
    });

    private static void Finds(string text, Func<int, ShardWorld> create) =>
        Assert.Contains(Failures(0, 1_000, create), failure => failure.Contains(text, StringComparison.Ordinal));

    private static IEnumerable<string> Failures(int first, int count, Func<int, ShardWorld> create) =>
        Enumerable.Range(first, count)
            .Select(seed => Record.Exception(() => Run(create(seed))) is { } error ? $"{seed}: {error.Message}" : "")
            .Where(failure => failure != "");

    /// <summary>First what must lose no acknowledged write, then anything.</summary>
    private static void Run(ShardWorld world)
    {
        var random = world.Random;
        world.Pass(3_000);
        for (var round = 0; round < 3; round++)
        {
            Any(world).SlowUntil = world.Now + random.Next(8_000);
            world.Pass(random.Next(3_000));
            var member = Any(world);
            if (world.Keeps == Keeps.Log && random.Next(2) == 0)
                member.End(random.Next(2_000));
            else if (world.Keeps == Keeps.Snapshots && random.Next(3) == 0)
                CrashWhileReplicasRestart(world);
            else if (random.Next(4) == 0)
                member.FullUntil = world.Now + random.Next(20_000);
            else
                (member.IsLeaving, member.Agent.IsEphemeral) = (true, random.Next(2) == 0);
            world.Recover();
            world.HasAllWrites();
        }

        for (var round = 0; round < 3; round++)
        {
            for (var faults = random.Next(1, 4); faults > 0; faults--)
            {
                Harm(world, Any(world), random.Next(3) == 0 ? random.Next(60_000) : random.Next(3_000));
                world.Pass(random.Next(2) == 0 ? 0 : random.Next(12_000));
            }

            world.Recover();
        }
    }

    /// <summary>Only their snapshots have all writes then.</summary>
    private static void CrashWhileReplicasRestart(ShardWorld world)
    {
        world.QuietUntil = world.Now + 10_000;
        world.Pass(10_000);
        var master = world.Master!;
        foreach (var member in world.Members)
        {
            member.IsLeaving = member != master;
            member.End(world.Random.Next(4_000), isPod: member.IsLeaving || world.Random.Next(2) == 0);
        }
    }

    private static ShardMember Any(ShardWorld world) =>
        (world.Random.Next(3) == 0 ? world.Master : null) ?? world.Members[world.Random.Next(world.Members.Count)];

    private static void Harm(ShardWorld world, ShardMember member, int time)
    {
        var kind = world.Random.Next(10);
        world.Log?.Invoke($"{world.Now} fault {kind} at {member.Name} for {time}");
        member.LoadsFor = world.Random.Next(3) == 0 ? world.Random.Next(40_000) : 0;
        switch (kind)
        {
            case 0 or 1 or 2 or 3:
                member.End(time, isPod: kind > 0, losesDisk: kind > 1);
                break;
            case 4:
                member.End(time);
                member.IsDamaged = member.Saved is not SavedData.None;
                break;
            case 5:
                member.CutUntil = world.Now + time;
                break;
            case 6:
                world.NoVotesUntil = world.Now + time;
                break;
            case 7:
                member.Agent.DownUntil = world.Now + time;
                break;
            case 8:
                member.FullUntil = world.Now + time;
                break;
            default:
                member.IsLeaving = true;
                break;
        }
    }
}
