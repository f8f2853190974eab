using Redis.Tests.Harness;

namespace Redis.Tests.Takeover;

/// <summary>The fence of a takeover outlasts a restart of the pod.</summary>
public sealed class FenceTests : AgentTest
{
    [Fact]
    public async Task Restart_OfAFencedServer_TakesNoWrites_UntilTheFenceIsLifted()
    {
        await StartAsync();

        await RestartWithAsync("99", isKept: true);
        Assert.StartsWith("NOREPLICAS", await AskAsAsync("default", LocalPod.Password, "SET", "a", "1"));
        Assert.Equal("4711", await AskAsync("CONFIG", "GET", "min-replicas-max-lag"));

        await RestartWithAsync("0", isKept: false);
        Assert.Equal("OK", await AskAsync("SET", "a", "1"));
    }

    private async Task RestartWithAsync(string replicas, bool isKept)
    {
        await AskAsync("CONFIG", "SET", "min-replicas-to-write", replicas, "min-replicas-max-lag", "4711");
        await Pod.UntilAsync(() => Task.FromResult(File.Exists($"{Pod.Store}/redisinfra-fence") == isKept), Deadline);
        await Pod.KillAsync(Deadline);
        await StartAsync();
    }
}
