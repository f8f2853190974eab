using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Tests.Servers;

/// <summary>
/// Servers, agents and pods end at any moment, disks fill up, servers hang, and the persistence changes. A failure
/// names its seed, and <see cref="Run"/> replays it.
/// </summary>
public sealed class ServerSimulationTests
{
    private const int Runs = 10_000, Faulty = 80, ToRecover = 100;

    [Fact]
    public void Planner_AnyFaults_LosesNoPromisedWrite_AndServesWhenTheyEnd() =>
        Assert.DoesNotContain(Enumerable.Range(0, Runs), seed => !Run(new ServerWorld(seed)));

    [Fact]
    public void Simulation_WithoutConversions_FindsTheLoss() => Assert.Throws<InvalidOperationException>(() =>
        Enumerable.Range(0, Runs)
            .All(seed => Run(new ServerWorld(seed, state => state with { Conversion = Conversion.None }))));

    private static bool Run(ServerWorld world)
    {
        for (var tick = 0; tick < Faulty + ToRecover; tick++)
        {
            world.Tick(hasFaults: tick < Faulty);
            if (tick > Faulty + 5 && world.Serves)
                return true;
        }

        return false;
    }
}
