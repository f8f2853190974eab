using RedisInfra.Agent.Servers.Planning;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class TooManyClientsTests
{
    [Theory]
    [InlineData("ERR max number of clients reached", ServerStep.Serve)]
    [InlineData("ERR max number of clients + cluster connections reached", ServerStep.Serve)]
    [InlineData("ERR unknown command 'INFO'", ServerStep.Wait)]
    public void Next_ServerRefusesTheAgent_OnlyStaysReadyAtMaxclients(string error, ServerStep step)
    {
        var state = new ServerState("password") { HasLoaded = true };

        var decision = new ServerPlanner().Next(
            new ServerObservation.Refusing(error), state, check: null, () => new DataFiles(false, false));

        Assert.Equal(step, decision.Step);
    }
}
