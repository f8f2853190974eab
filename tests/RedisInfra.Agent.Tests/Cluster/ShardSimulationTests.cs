using System.Text.RegularExpressions;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>
/// Pods stop, servers crash, hang and load slowly, disks are lost, damaged and full, and networks split. In every run,
/// no member with the data copies a member without it, and the shard recovers.
/// </summary>
public sealed class ShardSimulationTests(ITestOutputHelper output)
{
    private const int Rounds = 3;

    [Fact]
    [Trait("Category", "Default")]
    public void Agents_AFewSeeds_KeepTheKeysAndRecover() => Seeds.AllPass(0, 100, seed => Run(new(seed)));

    [Fact]
    [Trait("Category", "Soak")]
    public void Agents_ManySeeds_KeepTheKeysAndRecover() => Seeds.ManyPass(seed => Run(new(seed)));

    [Fact]
    public void Replay_OneSeed_HasTheSameTrace() =>
        Seeds.Replay(output, (seed, trace) => Run(new(seed) { Trace = trace }));

    [Fact]
    public void Simulation_WhenUnreachableReplicasLookEmpty_FindsTheLoss() => Finds("which has none", new()
    {
        UnreachableAgent = host => new(host) { ClusterMember = new() { IsEmpty = true } },
    });

    [Fact]
    public void Simulation_WithoutASwitchover_FindsTheLoss() => Finds("writes are lost", new()
    {
        Info = info => info.Replace("state=online", "state=hidden", StringComparison.Ordinal),
    });

    [Fact]
    public void Simulation_WhenTheAofNeverSeemsToGrow_FindsTheLoss() => Finds("writes are lost", new()
    {
        Info = info => Regex.Replace(info, @"aof_current_size:\d+", "aof_current_size:1"),
        File = file => file with { Length = 1 },
    });

    [Fact]
    public void Simulation_WhenOnlyTheSnapshotNamesAHistory_FindsTheLoss() => Finds("writes are lost", new()
    {
        File = file => file.Name == "redisinfra-replication-id" ? null : file,
    });

    [Fact]
    public void SwitchOver_OnRequest_LosesNoWrite_AndIsRefusedDuringARunOrAPartition() => Seeds.AllPass(0, 20, seed =>
    {
        var world = new ShardWorld(seed);
        world.Start();
        var master = world.Master!;
        var call = new AgentCall.SwitchOver(Replica: null);

        master.ClientName = $"{HoldingClients.RunPrefix}1";
        Assert.Contains("another run", world.Call(master, call).Message);
        master.ClientName = "";

        master.CutUntil = world.Now + 3_000;
        Assert.Equal(AgentOutcome.Refused, world.Call(master, call).Outcome);

        // The simulated network loses some messages.
        for (var left = 30; left > 0 && master.IsMaster; left--)
        {
            world.Call(master, call);
            world.Pass(1_000);
        }

        world.Recover();
        Assert.NotSame(master, world.Master);
        Assert.Equal(AgentOutcome.Refused, world.Call(master, call).Outcome);
        world.RequireAllWrites();
    });

    private static void Finds(string text, Deception deception) =>
        Seeds.OneFailsWith(text, seed => Run(new(seed) { Deception = deception }));

    /// <summary>First the faults that must lose no acknowledged write, and then any faults.</summary>
    private static void Run(ShardWorld world)
    {
        world.Start();
        world.Pass(3_000);
        for (var round = 0; round < Rounds; round++)
        {
            PickMember(world).SlowUntil = world.Now + world.Between(0, 8_000);
            world.Pass(world.Between(0, 3_000));
            HarmlessFault(world, PickMember(world));
            world.Recover();
            world.RequireAllWrites();
        }

        for (var round = 0; round < Rounds; round++)
        {
            for (var faults = world.Between(1, 4); faults > 0; faults--)
            {
                AnyFault(world, PickMember(world), world.Between(0, world.OneIn(3) ? 60_000 : 3_000));
                world.Pass(world.OneIn(2) ? 0 : world.Between(0, 12_000));
            }

            world.Recover();
        }
    }

    private static void HarmlessFault(ShardWorld world, ShardMember member)
    {
        if (world.Persistence == Persistence.Aof && world.OneIn(2))
        {
            member.Crash(world.Between(0, 2_000));
        }
        else if (world.Persistence == Persistence.Snapshots && world.OneIn(3))
        {
            CrashMasterWhileReplicasRestart(world);
        }
        else if (world.OneIn(4))
        {
            world.Log($"the disk of {member.Host} is full");
            member.Files.FullUntil = world.Now + world.Between(0, 20_000);
        }
        else
        {
            member.IsEphemeral = world.OneIn(2);
            member.Delete();
        }
    }

    /// <summary>Only the snapshots of the replicas have all writes then.</summary>
    private static void CrashMasterWhileReplicasRestart(ShardWorld world)
    {
        // The quiet time includes the moment of the crash, because no replica could have a write of that moment.
        world.QuietUntil = world.Now + 10_001;
        world.Pass(10_000);
        var master = world.Master!;
        foreach (var replica in world.Members.Except([master]))
            replica.Terminate(world.Between(0, 4_000), losesVolume: false);
        if (world.OneIn(2))
            master.Replace(world.Between(0, 4_000));
        else
            master.Crash(world.Between(0, 4_000));
    }

    private static void AnyFault(ShardWorld world, ShardMember member, int duration)
    {
        var kind = world.Between(0, 12);
        world.Log($"fault {kind} at {member.Host} for {duration} ms");
        member.LoadingTime = world.OneIn(3) ? world.Between(0, 40_000) : 0;
        switch (kind)
        {
            case 0:
                member.Crash(duration);
                break;
            case 1 or 2 or 3:
                member.Replace(duration, losesVolume: kind > 1);
                break;
            case 4:
                member.Crash(duration);
                member.Volume.Damage();
                break;
            case 5:
                member.CutUntil = world.Now + duration;
                break;
            case 6:
                world.NoVotesUntil = world.Now + duration;
                break;
            case 7:
                member.KillAgent(duration);
                break;
            case 8:
                member.Files.FullUntil = world.Now + duration;
                break;
            case 9:
                member.CongestedUntil = world.Now + duration;
                break;
            case 10:
                member.FrozenUntil = member.IsStarted ? world.Now + duration : 0;
                break;
            default:
                member.IsEphemeral = false;
                member.Delete();
                break;
        }
    }

    private static ShardMember PickMember(ShardWorld world) =>
        (world.OneIn(3) ? world.Master : null) ?? world.Pick(world.Members);
}
