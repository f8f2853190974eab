using RedisInfra.Components;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Agents;

/// <summary>As on a starved node, each round of the server's loop outlasts the agent's usual question.</summary>
public sealed class SlowServerTests() : AgentTest(hangSeconds: 20)
{
    [Fact]
    public async Task Server_ThatAnswersLate_IsNotKilled()
    {
        await StartAsync();

        // With several clients, the next sleep is always waiting when a sleep ends.
        await Task.WhenAll(KeepBusyAsync(), KeepBusyAsync(), KeepBusyAsync());

        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Contains("the server doesn't answer", Pod.Log);
        Assert.DoesNotContain("\"kill\"", Pod.Log);
    }

    private async Task KeepBusyAsync()
    {
        await using var client = await RespConnection.ConnectAsync(
            new()
            {
                Name = Pod.Address,
                Connect = token => Pod.ConnectAsync(ServerDefaults.Port, token),
                Password = LocalPod.Password,
                CommandTimeout = TimeSpan.FromSeconds(30),
            },
            Deadline);
        for (var round = 0; round < 7; round++)
            await client.ExecuteAsync(Deadline, "DEBUG", "SLEEP", "2.6");
    }
}
