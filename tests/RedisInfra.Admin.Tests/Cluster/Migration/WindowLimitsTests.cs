using RedisInfra.Admin.Cluster.Migration;

namespace RedisInfra.Admin.Tests.Cluster.Migration;

public sealed class WindowLimitsTests
{
    /// <summary>Hazard 17.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(15)]
    [InlineData(60)]
    public void Batch_ToADestinationThatHangs_EndsWithinTheNodeTimeout(int seconds) =>
        Assert.All([0, 0.1, 5, 50, 5000], roundTripMs =>
        {
            var limits = Limits(new(), roundTripMs, seconds);

            Assert.InRange(limits.Slots, 1, 1024);
            for (var migrates = 1; migrates <= limits.Migrates; migrates++)
                Assert.InRange((limits.MigrateTimeout(migrates) * migrates).TotalSeconds, 0.5, 0.76 * seconds);
        });

    [Fact]
    public void Budget_FarAway_GrowsUnlessItIsGiven()
    {
        Assert.Equal(1, Limits(new(), 0.2).Budget.TotalMilliseconds);
        Assert.Equal(10, Limits(new(), 40).Budget.TotalMilliseconds);
        Assert.Equal(2, Limits(new() { Budget = TimeSpan.FromMilliseconds(2) }, 40).Budget.TotalMilliseconds);
    }

    private static WindowLimits Limits(MoveOptions options, double roundTripMs, int nodeTimeoutSeconds = 15) =>
        new(options, TimeSpan.FromMilliseconds(roundTripMs), TimeSpan.FromSeconds(nodeTimeoutSeconds));
}
