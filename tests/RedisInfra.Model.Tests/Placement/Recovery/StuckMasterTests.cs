using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public sealed class StuckMasterTests
{
    private const string Master = "c-0-0";

    public static TheoryData<string?, HealthReport?, bool> Masters => new()
    {
        { "hangs", new() { ClientError = HealthReport.NoAnswer }, true },
        { "can't start", new() { IsStopped = true }, false },
        { "can't start", null, false },
        { "is cut off", new() { Info = "role:master", Fence = "most masters don't hear it" }, true },
        { null, new() { Info = "role:master" }, true },
        { null, new() { Info = "loading:1" }, true },
        { null, null, true },
    };

    [Theory]
    [MemberData(nameof(Masters))]
    public void FindAll_AReplicaWaits_OnlyNamesAMasterThatCanTakeNoWrites(
        string? state, HealthReport? master, bool isRunning) =>
        Assert.Equal(state, StuckMaster.FindAll(Observe(master, isRunning), lost: []).SingleOrDefault()?.State);

    [Fact]
    public void FindAll_TheMastersNodeIsDown_LeavesItToTheConfirmationOfThatNode() =>
        Assert.Empty(StuckMaster.FindAll(Observe(master: null, isRunning: false), lost: [Master]));

    [Fact]
    public void Plan_WithAStuckMaster_PromotesItsReplicaAndRaisesNoEpoch()
    {
        var scene = new Scene { Down = [Master], Stopped = { [Master] = true } };

        var plan = ClusterRecovery.Plan(StuckMaster.Without(scene.Views, [Master]), [Master], scene.Reports);

        Assert.Equal("c-0-1", Assert.Single(plan.Promotions).Replica.Name);
        Assert.False(plan.RaisesEpochs);
    }

    private static Observation Observe(HealthReport? master, bool isRunning) => new(DateTimeOffset.UnixEpoch)
    {
        Pods =
        [
            Pod(Master, master) with { IsRunning = isRunning },
            Pod("c-0-1", new() { AwaitedMaster = new(Master, "it is behind") }),
        ],
    };

    private static ObservedPod Pod(string name, HealthReport? health) =>
        new(name, name, new Dictionary<string, string>())
        {
            Agent = health is null ? null : AgentReply.Done with { Health = health },
        };
}
