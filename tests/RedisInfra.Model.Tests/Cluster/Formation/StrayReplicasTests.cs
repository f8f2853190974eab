using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Tests.Cluster.Formation;

/// <summary>The replica of shard 0 follows the master of shard 1, and has its keys.</summary>
public sealed class StrayReplicasTests
{
    private readonly SimulatedCluster _cluster;

    public StrayReplicasTests()
    {
        var members = Enumerable.Range(0, 3).SelectMany(shard => Enumerable.Range(0, 2).Select(index =>
            new Member($"m-{shard}-{index}", shard, index, $"m-{shard}-{index}.nodes.prod.svc", 6379)));
        _cluster = new SimulatedCluster(DesiredCluster.Create("cache", members, 15000));
        var plan = (FormationResult.Steps)FormationPlan.Plan(_cluster.Observe(), _cluster.Desired);
        foreach (var step in plan.Items)
            _cluster.Apply(step);

        _cluster["m-0-1"].Master = _cluster["m-1-0"].Id;
        _cluster["m-0-1"].Keys = 10;
    }

    [Fact]
    public void Plan_TheOtherMasterKeepsItsOwnReplica_TheStrayReturns()
    {
        var plan = Assert.IsType<FormationResult.Steps>(FormationPlan.Plan(_cluster.Observe(), _cluster.Desired));

        var step = Assert.Single(plan.Items.OfType<FormationStep.Replicate>());
        Assert.Equal(("m-0-1", "m-0-0"), (step.Member.Name, step.Master.Name));
    }

    [Fact]
    public void Plan_TheStrayIsTheOnlyReplica_ItStays()
    {
        _cluster["m-1-1"].Master = _cluster["m-0-0"].Id;

        Assert.IsType<FormationResult.Adopt>(FormationPlan.Plan(_cluster.Observe(), _cluster.Desired));
    }

    [Fact]
    public void Returns_TheOwnReplicaHasNoLink_TheStrayStays()
    {
        var views = _cluster.Observe().Live.Select(view => view with { IsMasterLinkUp = view.Member.Name != "m-1-1" });

        Assert.Empty(StrayReplicas.Returns(new ObservedCluster([.. views])));
    }
}
