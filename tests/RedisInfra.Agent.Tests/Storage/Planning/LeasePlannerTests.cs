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
        Assert.Equal(expected, LeasePlanner.NextName(lease, "me"));
}
