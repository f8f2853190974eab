using RedisInfra.Agent.Cluster;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Cluster;

/// <summary>Only a member that was told to retire, and hasn't joined again, erases its files.</summary>
public sealed class RetirementSimulationTests
{
    /// <param name="story">
    /// Steps of the drain, and faults. A run that dies leaves out the steps after it. An agent that dies between its
    /// mark and the node timeout leaves what "retire join" leaves.
    /// </param>
    [Theory]
    [InlineData("retire", true)]
    [InlineData("retire kill", true)]
    [InlineData("kill retire retire", true)]
    [InlineData("retire join kill retire", true)]
    [InlineData("retire join", false)]
    [InlineData("retire kill join", false)]
    [InlineData("retire join timeout", false)]
    [InlineData("retire crash", false)]
    [InlineData("timeout", false)]
    public void Replica_Stops_ErasesItsFilesOnlyIfRetired(string story, bool erases) => Seeds.AllPass(0, 5, seed =>
    {
        var world = new ShardWorld(seed);
        world.Start();
        var replica = world.Members.First(member => !member.IsMaster);
        foreach (var step in story.Split(' '))
        {
            Take(step, world, replica);
            world.Pass(6_000);
        }

        Assert.Equal(erases, Erases(world, replica));
    });

    [Fact]
    public void Master_WithSlots_RefusesToRetire()
    {
        var world = new ShardWorld(seed: 0);
        world.Start();
        var master = world.Master!;

        Assert.Equal(AgentOutcome.Refused, world.Call(master, new AgentCall.Retire()).Outcome);
        Assert.False(Erases(world, master));
    }

    private static void Take(string step, ShardWorld world, ShardMember member)
    {
        switch (step)
        {
            case "retire":
                Assert.Equal(AgentOutcome.Done, world.Call(member, new AgentCall.Retire()).Outcome);
                break;
            case "kill":
                member.KillAgent(downFor: 1_000);
                break;
            case "crash":
                member.Crash(downFor: 1_000);
                world.Recover();
                break;
            default:
                var timeout = step == "join" ? $"{world.NodeTimeout}" : ClusterSettings.RetiredTimeout;
                member.Execute(["CONFIG", "SET", ClusterSettings.NodeTimeout, timeout]);
                break;
        }
    }

    /// <summary>The simulation fails as soon as an agent prepares to erase its files.</summary>
    private static bool Erases(ShardWorld world, ShardMember member)
    {
        member.Delete();
        var failure = Record.Exception(() => world.Pass(45_000));
        if (failure is not null)
            Assert.Contains("prepares to empty its disk", failure.Message);
        return failure is not null;
    }
}
