using RedisInfra.Agent.Storage.Planning;

namespace RedisInfra.Agent.Tests.Storage.Planning;

public sealed class LeasePlannerTests
{
    [Theory]
    [InlineData(null, 0, false, LeaseStep.Wait)]
    [InlineData(null, LeasePlanner.ChecksUntilExpiry, false, LeaseStep.Create)]
    [InlineData(null, 0, true, LeaseStep.Create)]
    [InlineData("me.7", 1000, true, LeaseStep.Renew)]
    [InlineData("me.7", 0, false, LeaseStep.Renew)]
    [InlineData("free.7", 0, false, LeaseStep.Take)]
    [InlineData("other.7", LeasePlanner.ChecksUntilExpiry - 1, false, LeaseStep.Wait)]
    [InlineData("other.7", LeasePlanner.ChecksUntilExpiry, false, LeaseStep.Take)]
    [InlineData("other.7", 1000, true, LeaseStep.StopServer)]
    [InlineData("free.7", 0, true, LeaseStep.StopServer)]
    public void Next_Always_LeavesOneWriter(string? lease, int unchangedChecks, bool isInUse, LeaseStep expected) =>
        Assert.Equal(expected, LeasePlanner.Next("me", lease, unchangedChecks, isInUse, wasHeld: true));

    [Fact]
    public void Next_NewFolder_CreatesTheLeaseAtOnce() =>
        Assert.Equal(LeaseStep.Create, LeasePlanner.Next("me", null, 0, isFolderInUse: false, wasHeld: false));

    [Theory]
    [InlineData(null, "me.1")]
    [InlineData("other.7", "me.8")]
    [InlineData("not a lease", "me.1")]
    public void NextName_Always_DiffersFromTheLast(string? lease, string expected) =>
        Assert.Equal(expected, LeasePlanner.NextName(lease, "me", followsExpiry: false));

    [Theory]
    [InlineData("other.7", LeaseStep.Take, LeasePlanner.ChecksUntilExpiry, "me.expired.8")]
    [InlineData(null, LeaseStep.Create, LeasePlanner.ChecksUntilExpiry, "me.expired.1")]
    [InlineData("me.expired.8", LeaseStep.Renew, 0, "me.expired.9")]
    [InlineData("free.expired.9", LeaseStep.Take, 0, "me.expired.10")]
    [InlineData("free.7", LeaseStep.Take, LeasePlanner.ChecksUntilExpiry, "me.8")]
    [InlineData(null, LeaseStep.Create, 0, "me.1")]
    public void FollowsExpiry_OnlyAfterAnExpiry_MarksAllFollowingNames(
        string? lease, LeaseStep step, int unchangedChecks, string expected)
    {
        var followsExpiry = LeasePlanner.FollowsExpiry(lease, step, unchangedChecks);

        Assert.Equal(expected, LeasePlanner.NextName(lease, "me", followsExpiry));
    }
}
