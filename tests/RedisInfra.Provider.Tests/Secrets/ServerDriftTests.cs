using RedisInfra.Provider.Secrets;

namespace RedisInfra.Provider.Tests.Secrets;

public sealed class ServerDriftTests
{
    [Fact]
    public void Of_SameChangeInTwoPods_IsOneWarning_AndWork()
    {
        var drift = ServerDrift.Of(
            [new("a", 0, "user app; user app"), new("b", 0, "user app"), new("c", 0, "")]);

        Assert.True(drift.HasWork);
        Assert.StartsWith("RI4644 a, b: the user app was changed by hand", $"{Assert.Single(drift.Warnings)}");
    }

    [Fact]
    public void Of_UnsafeChange_IsOnlyAWarning()
    {
        var drift = ServerDrift.Of([new("a", 0, "unsafe maxmemory 1000")]);

        Assert.False(drift.HasWork);
        Assert.Equal("RI4645", Assert.Single(drift.Warnings).Code);
    }
}
