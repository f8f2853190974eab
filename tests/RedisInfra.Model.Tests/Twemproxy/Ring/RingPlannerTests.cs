using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

public sealed class RingPlannerTests
{
    [Fact]
    public void Plan_TheSameRingElsewhere_MovesNothing()
    {
        // Names decide; addresses and the order of lines don't.
        var to = Pools.Of("10.0.0.9:7000:1 cache-1", "10.0.0.8:7000:1 cache-0");

        var same = PlanWithoutKeys(Pools.Numbered(2), to);

        Assert.Empty(same.Moves);
        Assert.Empty(same.Warnings);
    }

    [Fact]
    public void Plan_AServerJoins_EveryMoveGoesToIt()
    {
        var plan = Steps(Pools.Numbered(4), Pools.Numbered(5));

        Assert.Equal(4, plan.Moves.Length);
        Assert.All(plan.Moves, move => Assert.Equal(
            ("cache-4", "cache-4 joins the ring"), (move.To.Name, move.Reason)));
        Assert.Equal(0, plan.TotalKeys);
        Assert.Empty(plan.Warnings);
    }

    [Fact]
    public void Plan_AServerLeaves_EveryMoveComesFromItAndItsAddressIsKnown()
    {
        var plan = Steps(Pools.Numbered(5), Pools.Numbered(4));

        Assert.Equal(4, plan.Moves.Length);
        Assert.All(plan.Moves, move => Assert.Equal(
            ("cache-4:6379", "cache-4 leaves the ring"), (move.From.Endpoint, move.Reason)));
    }

    /// <summary>109 servers have fewer points each than 108, so that those that stay change keys among them.</summary>
    [Fact]
    public void Plan_RoundingTakesPoints_MovesBetweenServersThatStay() => Assert.Contains(
        Steps(Pools.Numbered(108), Pools.Numbered(109)).Moves,
        move => move.To.Name != "cache-108" && move.Reason == "its place in the ring changes");

    /// <summary>A server that gets another name at its address is the same server with other keys.</summary>
    [Fact]
    public void Plan_AServerIsRenamed_NothingMovesFromItToItself()
    {
        var from = Pools.Of("h0:1:1", "h1:1:1");
        var to = Pools.Of("h0:1:1 a", "h1:1:1 b");

        var plan = Steps(from, to);

        Assert.All(plan.Moves, move => Assert.NotEqual(move.From.Endpoint, move.To.Endpoint));
        Assert.All(plan.Moves, move => Assert.Equal("its place in the ring changes", move.Reason));
    }

    [Fact]
    public void Plan_CountedKeys_AreTheMovesOwn()
    {
        var (from, to) = (Pools.Numbered(2), Pools.Numbered(3));
        var change = RingChange.Between(from, to);
        var moves = ImmutableDictionary<(int From, int To), long>.Empty.Add((0, 2), 10).Add((1, 2), 20);
        var load = new RingLoad(moves, [50, 40, 1], [5000, 8000, 100])
        {
            Misplaced = [MisplacedKeySample.None, MisplacedKeySample.None, new(1, [])],
        };

        var plan = RingPlanner.Plan(from, to, load);

        Assert.Equal(["cache-0", "cache-1", "cache-2"], change.Members.Select(member => member.Name));
        Assert.Equal((91, 30, 1000 + 4000), (plan.TotalKeys, plan.Keys, plan.Bytes));
        var warning = Assert.Single(plan.Warnings);
        Assert.Equal("RI3437", warning.Code);
        Assert.Contains("1 at cache-2", warning.Text);
        Assert.Contains(DestructiveAdvice.DeleteMisplacedKeys(), warning.Remedy);
    }

    [Fact]
    public void Plan_NewHashAndHashTag_OnlyWarnsOfTheBadHash()
    {
        var to = Pools.Numbered(3) with
        {
            Hash = RingHash.Crc32,
            HashTag = "{}",
        };

        var plan = Steps(Pools.Numbered(3), to);

        var warning = Assert.Single(plan.Warnings);
        Assert.Equal(("RI2153", Severity.Warning), (warning.Code, warning.Severity));
    }

    private static RingPlan PlanWithoutKeys(RingPool from, RingPool to)
    {
        var servers = RingChange.Between(from, to).Members.Length;
        ImmutableArray<long> zeros = [.. new long[servers]];
        var load = new RingLoad(ImmutableDictionary<(int From, int To), long>.Empty, zeros, zeros);
        return RingPlanner.Plan(from, to, load);
    }

    private static RingPlan Steps(RingPool from, RingPool to)
    {
        var plan = PlanWithoutKeys(from, to);
        Assert.NotEmpty(plan.Moves);
        return plan;
    }
}
