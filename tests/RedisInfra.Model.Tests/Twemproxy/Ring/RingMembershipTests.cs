using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

public sealed class RingMembershipTests
{
    private static readonly RingPool s_two = Pools.Numbered(2);
    private static readonly RingPool s_three = Pools.Numbered(3);
    private static readonly RingFence s_serving = new(10, false, s_two, null);
    private static readonly RingFence s_foreign = new(19, false, s_three, null);
    private static readonly RingMoveMarker s_mark = new("move", RingMovePhase.Switched, "run");

    [Theory]
    [InlineData(true, 5, "RI3472")]
    [InlineData(false, 5, "RI3472")]
    [InlineData(true, 0, "RI3444")]
    public void JoiningShard_WithANewerFence_DoesNotWinAndIsRefused(bool hasState, int keys, string code)
    {
        var membership = new RingMembership(
            Shards(s_serving, s_serving, Third(s_foreign, keys)), hasState ? s_two : null, s_three);

        Assert.Equal(s_serving, membership.Fence);
        Assert.Equal(code, Assert.Single(membership.Refusals("pool")).Code);
    }

    [Fact]
    public void JoiningShard_WithTheRecordOfAMove_DoesNotWinAndIsRefused()
    {
        var joining = Third(null, keys: 0) with { Mark = s_mark };
        var membership = new RingMembership(Shards(s_serving, s_serving, joining), s_two, s_three);

        Assert.Null(membership.Mark);
        Assert.Equal("RI3444", Assert.Single(membership.Refusals("pool")).Code);
    }

    [Fact]
    public void JoiningShard_WhileTheServingShardsHaveLostTheirFences_DoesNotWin()
    {
        var membership = new RingMembership(Shards(null, null, Third(s_foreign, keys: 5)), s_two, s_three);

        Assert.Equal(s_two, membership.Fence!.Ring);
        Assert.Single(membership.Refusals("pool"));
    }

    [Fact]
    public void RefusedGrowth_RolledBack_IgnoresTheShardThatNeverJoined()
    {
        var membership = new RingMembership(Shards(s_serving, s_serving, Third(s_foreign, keys: 5)), s_three, s_two);

        Assert.Equal(s_serving, membership.Fence);
        Assert.Empty(membership.Refusals("pool"));
    }

    [Theory]
    [InlineData(false, 0, false)]
    [InlineData(false, 5, true)]
    [InlineData(true, 0, true)]
    public void Growth_RolledBackWhileAShardLacksItsFence_IsOnlyDisputedIfTheNewShardWasUsed(
        bool hasNewerFence, int keys, bool isDisputed)
    {
        var shards = Shards(s_serving, null, Third(hasNewerFence ? s_foreign : null, keys));

        Assert.Equal(isDisputed, new RingMembership(shards, s_three, s_two).IsDisputed);
    }

    [Fact]
    public void ShardThatLeftEarlier_JoinsAgain()
    {
        var left = Third(new RingFence(9, false, s_two, s_three), keys: 0);

        Assert.Empty(new RingMembership(Shards(s_serving, s_serving, left), s_two, s_three).Refusals("pool"));
    }

    [Fact]
    public void InterruptedMove_ThatFullShardsCouldNotRecord_Continues()
    {
        var moving = new RingFence(11, false, s_three, s_two);
        var receiver = Third(moving, keys: 5) with { Mark = s_mark };
        var membership = new RingMembership(Shards(s_serving, s_serving, receiver), s_two, s_three);

        Assert.Equal(moving, membership.Fence);
        Assert.Equal(s_mark, membership.Mark);
        Assert.Empty(membership.Refusals("pool"));
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void FirstShard_RestartedFromAnOldSnapshot_LosesToTheOthers(bool hasState, bool isDisputed)
    {
        var grown = new RingFence(12, false, s_three, null);
        var membership = new RingMembership(
            Shards(s_serving, grown, Third(grown, keys: 5)), hasState ? s_three : null, s_three);

        Assert.Equal(grown, membership.Fence);
        Assert.Equal(isDisputed, membership.IsDisputed);
        Assert.Empty(membership.Refusals("pool"));
    }

    private static ShardState Third(RingFence? fence, long keys) => new("cache-2", fence, null, keys);

    private static ShardState[] Shards(RingFence? first, RingFence? second, ShardState third) =>
        [new("cache-0", first, null, 100), new("cache-1", second, null, 100), third];
}
