using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Sentinel;

public sealed class SentinelSupervisorTests
{
    [Theory]
    [InlineData("", null)]
    [InlineData("sentinel rename-command main SLAVEOF foo", "SLAVEOF")]
    public async Task CheckHealth_SentinelHasRewrittenItsFile_ReportsRenamedCommands(string line, string? commands)
    {
        var world = new SetWorld(seed: 0);
        world.Recover();
        var sentinel = world.Sentinels[0];
        sentinel.Files.Put(PodLayout.SentinelConfig, $"{sentinel.Files.Read(PodLayout.SentinelConfig)}\n{line}\n");

        Task<AgentReply> answer;
        using (world.Pump.Enter())
            answer = sentinel.Agent!.Supervisor.AnswerAsync(new AgentCall.CheckHealth());
        world.Pass(10_000);

        Assert.True(answer.IsCompleted);
        Assert.Equal(commands, (await answer).Health!.RenamedCommands);
    }
}
