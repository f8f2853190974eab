using RedisInfra.Admin.Tests.Cluster.Simulation.Runs;

namespace RedisInfra.Admin.Tests.Cluster.Simulation;

/// <summary>The last shard of a large cluster gets its slots, while clients work and our process is killed.</summary>
public sealed class LargeClusterTests
{
    [Theory]
    [Trait("Category", "Soak")]
    [InlineData("7.0.15", false)]
    [InlineData("9.0.0", true)]
    public void Simulation_FiveHundredShards_LosesNothingAndConverges(string version, bool isValkey)
    {
        var result = new SimulationRun(1, draw: source => source.Large(500, version, isValkey)).Play();

        Assert.True(result.Failure is null, result.ToString());
        Assert.Contains(result.Attempts, attempt => attempt.End == AttemptEnd.Killed);
    }
}
