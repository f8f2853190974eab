using RedisInfra.Agent.Tests.Harness;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Servers;

/// <summary>
/// Servers, agents and pods end at any moment, disks fill up, servers hang, and the persistence changes. In every run,
/// the server keeps the writes that it has promised to keep, and serves again when the faults end.
/// </summary>
public sealed class ServerSimulationTests(ITestOutputHelper output)
{
    private const int FaultRounds = 80;

    [Fact]
    public void Agent_AFewSeeds_LosesNoPromisedWrite() => Seeds.AllPass(0, 300, seed => Run(new(seed)));

    [Fact]
    [Trait("Category", "Soak")]
    public void Agent_ManySeeds_LosesNoPromisedWrite() => Seeds.ManyPass(seed => Run(new(seed)));

    [Fact]
    public void Replay_OneSeed_HasTheSameTrace() =>
        Seeds.Replay(output, (seed, trace) => Run(new(seed) { Trace = trace }));

    [Fact]
    public void Simulation_WhenTheAgentOverlooksTheSnapshot_FindsTheLoss()
    {
        var deception = new Deception { File = file => file.Name == "dump.rdb" ? null : file };

        Seeds.OneFailsWith("acknowledged writes", seed => Run(new(seed) { Deception = deception }));
    }

    private static void Run(ServerWorld world)
    {
        var server = world.Server;
        for (var round = 0; round < FaultRounds; round++)
        {
            world.Pass(server.IsFrozen ? 10_000 : world.Between(1, 500));
            Fault(world, server);
        }

        server.FrozenUntil = 0;
        server.Files.FullUntil = 0;
        for (var seconds = 0; !server.Serves; seconds++)
        {
            if (seconds == 60)
                throw world.Fail("the server doesn't serve again");
            world.Pass(1_000);
        }

        // The next write checks that all promised writes are there.
        world.Pass(1_000);
    }

    private static void Fault(ServerWorld world, StandaloneServer server)
    {
        switch (world.Between(0, 40))
        {
            case 0:
                server.KillAgent(world.Between(0, 1_000));
                break;
            case 1:
                server.Files.FullUntil = server.Files.IsFull ? 0 : long.MaxValue;
                break;
            case 2 or 3 when server.IsStarted:
                server.FrozenUntil = server.IsFrozen ? 0 : long.MaxValue;
                break;
            case 4 or 5:
                server.Restart(world.OneIn(2) ? Persistence.Aof : Persistence.Snapshots);
                break;
            case 6 or 7:
                server.Crash(world.Between(0, 500));
                break;
        }
    }
}
