using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Rebalancing;

/// <summary>Shards whose masters aren't the first member, or that have two.</summary>
public sealed class RebalanceMastersTests
{
    [Fact]
    public void Plan_TwoOwnersInAShard_TheSmallerGivesUpItsSlots()
    {
        var cluster = StandingCluster.Even(3, replicas: 1);
        (cluster["b-1"].Master, cluster["b-1"].Slots) = (null, SlotSet.Parse("6000-6099"));
        cluster["b-0"].Slots = cluster["b-0"].Slots.Except(cluster["b-1"].Slots);
        cluster["b-1"].AllowsMigration = true;

        var plan = cluster.Steps(cluster.Request());

        Assert.Equal(["RI3033", "RI3030"], plan.Warnings.Select(found => found.Code));
        Assert.Equal(["b-1"], plan.KeepRole.Select(member => member.Name));
        Assert.Equal(("b-1", "b-0", 100), plan.Moves.Select(move => (move.From.Name, move.To.Name, move.Slots.Count))
            .Single());
    }

    /// <summary>Its shard's slots stay where they are, and the other isn't said to own any.</summary>
    [Fact]
    public void Plan_AnEmptySecondMasterInAShard_IsLeftAlone()
    {
        var cluster = StandingCluster.Even(3, replicas: 1);
        (cluster["a-1"].Slots, cluster["a-1"].Master) = (cluster["a-0"].Slots, null);
        cluster["a-0"].Slots = SlotSet.Empty;
        Assert.IsType<RebalanceResult.Balanced>(cluster.Plan(cluster.Request()));
        cluster.AddShard();

        var plan = cluster.Steps(cluster.Request());

        Assert.Equal(["a-1", "b-0", "c-0"], plan.Moves.Select(move => move.From.Name).Order());
        Assert.DoesNotContain(plan.Warnings, found => found.Code == "RI3030");
    }

    /// <summary>The member that owns the slots, whichever its index: after a failover it is another.</summary>
    [Fact]
    public void Plan_AFailedOverShard_MovesFromAndToItsPresentMaster()
    {
        var cluster = StandingCluster.Even(3, replicas: 1);
        cluster.AddShard();
        (cluster["a-1"].Slots, cluster["a-1"].Master) = (cluster["a-0"].Slots, null);
        (cluster["a-0"].Slots, cluster["a-0"].Master) = (SlotSet.Empty, cluster["a-1"].Id);

        Assert.Equal(["a-1", "b-0", "c-0"],
            cluster.Steps(cluster.Request()).Moves.Select(move => move.From.Name).Order());
    }
}
