using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Servers;

/// <summary>A server that doesn't answer. ServerPlannerTests has the cases in which it isn't killed.</summary>
public sealed class HangTests() : AgentTest(hangSeconds: 10)
{
    private const int Stop = 19, Continue = 18;

    [Fact]
    public async Task HungServer_IsNotReady_AndIsKilledAfterTheDeclaredTime()
    {
        await StartAsync();
        await AskAsync("SET", "key", "1");

        Signals.Kill(Pod.Server!.Id, Stop);
        await Pod.UntilReadyAsync(false, Deadline);
        Signals.Kill(Pod.Server.Id, Continue);
        await Pod.UntilReadyAsync(true, Deadline);
        Signals.Kill(Pod.Server.Id, Stop);

        await Pod.Server.WaitForExitAsync(Deadline);
        Assert.Contains("\"kill\",\"reason\":\"the server hasn't answered for 10 s\"", Pod.Log);
        Pod.StartServer();
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal("1", await AskAsync("GET", "key"));
    }

    /// <summary>As under a CPU limit, the agent finds its deadline passed before it has read the answer.</summary>
    [Fact]
    public async Task Agent_StalledDuringAQuestion_DoesNotKillTheServer()
    {
        await StartAsync();
        await AskAsync("SET", "key", "1");
        var sleeping = AskAsync("DEBUG", "SLEEP", "13");
        // This call takes longer than a round of the agent, so the agent's question is under way afterwards.
        await CallAsync(new AgentCall.CheckHealth());

        Signals.Kill(Pod.Agent!.Id, Stop);
        await sleeping;
        Signals.Kill(Pod.Agent.Id, Continue);

        // This call waits for the end of the agent's step.
        await CallAsync(new AgentCall.FindDrift());
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.DoesNotContain("\"kill\"", Pod.Log);
        Assert.Equal("1", await AskAsync("GET", "key"));
    }

    [Fact]
    public async Task StoppingServer_ThatSavesForLonger_IsNotKilled()
    {
        await StartAsync(RedisPersistence.Rdb());
        // A second for each key. The agent needs three timeouts of 5 s to see the 10 s after which it would kill.
        await AskAsync("DEBUG", "POPULATE", "25");
        await AskAsync("CONFIG", "SET", "rdb-key-save-delay", "1000000");

        await Pod.StopAsync(Deadline);

        Assert.Contains("it isn't killed while it saves", Pod.Log);
        await StartAsync(RedisPersistence.Rdb());
        Assert.Equal("25", await AskAsync("DBSIZE"));
    }
}
