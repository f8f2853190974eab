using RedisInfra.Contract.Pods;
using RedisInfra.Provider.Security;

namespace RedisInfra.Provider.Tests.Security;

public sealed class ServerDriftTests
{
    [Fact]
    public void Of_SameChangeInTwoPods_IsOneWarning_AndWork()
    {
        var drift = ServerDrift.From(
            [Answer("a", new ManualChange(true, "app")), Answer("b", new ManualChange(true, "app")), Answer("c")]);

        Assert.True(drift.HasWork);
        Assert.StartsWith("RI4644 a, b: The user app was changed by hand", $"{Assert.Single(drift.Warnings)}");
    }

    [Fact]
    public void Of_UnsafeChange_IsOnlyAWarning()
    {
        var drift = ServerDrift.From([Answer("a", new ManualChange(false, "maxmemory", "1000"))]);

        Assert.False(drift.HasWork);
        Assert.Equal("RI4645", Assert.Single(drift.Warnings).Code);
    }

    private static PodAnswer Answer(string pod, params ManualChange[] changes) =>
        new(pod, IsReady: true, AgentReply.Done with { Drift = changes });
}
