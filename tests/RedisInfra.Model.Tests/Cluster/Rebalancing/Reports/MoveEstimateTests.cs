using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Rebalancing.Reports;

public sealed class MoveEstimateTests
{
    private static readonly MoveSpeed s_speed = new(
        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1), KeysPerSecond: 10, BytesPerSecond: 1000, AtOnce: 2);

    [Fact]
    public void Of_NoMoves_IsNothing() => Assert.Equal(TimeSpan.Zero, MoveEstimate.Duration([], s_speed));

    [Fact]
    public void Of_AMove_AddsMoveSlotsKeysAndBytes() =>
        Assert.Equal(
            TimeSpan.FromSeconds(1 + 2 + 3 + 4), MoveEstimate.Duration([Move("a", "b", 2, 30, 4000)], s_speed));

    [Fact]
    public void Of_MovesToOneDestination_AddUpThere() => Assert.Equal(
        TimeSpan.FromSeconds(6),
        MoveEstimate.Duration([Move("a", "d", 1), Move("b", "d", 1), Move("c", "d", 1)], s_speed));

    [Fact]
    public void Of_MovesBetweenOthers_RunSideBySideAsFarAsAllowed()
    {
        SlotMove[] moves = [Move("a", "d", 1), Move("b", "e", 1), Move("c", "f", 1)];

        Assert.Equal(TimeSpan.FromSeconds(3), MoveEstimate.Duration(moves, s_speed));
        Assert.Equal(TimeSpan.FromSeconds(2), MoveEstimate.Duration(moves, s_speed with { AtOnce = 3 }));
    }

    [Theory]
    [InlineData(MigrationMethod.RedisImport)]
    [InlineData(MigrationMethod.ValkeyMigrateSlots)]
    public void Speed_AtomicMigration_IsFasterThanWindows(MigrationMethod method)
    {
        SlotMove[] moves = [Move("a", "d", 4096, 250_000, 25_000_000)];

        var atomic = MoveEstimate.Duration(moves, MoveSpeed.For(method));
        var windows = MoveEstimate.Duration(moves, MoveSpeed.For(MigrationMethod.Windows));

        Assert.True(atomic < windows, $"{atomic} {windows}");
    }

    private static SlotMove Move(string from, string to, int slots, long keys = 0, long bytes = 0) => new(
        new Member(from, 0, 0, "127.0.0.1", 7000), new Member(to, 1, 0, "127.0.0.1", 7001),
        SlotSet.FromRanges(new SlotRange(0, slots - 1)), keys, bytes, "");
}
