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

    /// <summary>With the other shard's keys, it could be elected before it has copied its own master.</summary>
    [Fact]
    public void Plan_TheOtherMasterKeepsItsOwnReplica_TheStrayIsEmptiedBeforeItReturns()
    {
        var reset = Assert.IsType<FormationStep.Reset>(Assert.Single(Steps()));
        Assert.Equal("m-0-1", reset.Member.Name);
        foreach (var member in _cluster.Desired.Members)
            _cluster[member.Name].Known.Remove(_cluster["m-0-1"].Id);
        _cluster.Apply(reset);
        _cluster["m-0-1"].Keys = 0;

        var step = Assert.Single(Steps().OfType<FormationStep.Replicate>());
        Assert.Equal(("m-0-1", "m-0-0"), (step.Member.Name, step.Master.Name));
    }

    [Fact]
    public void Plan_TheStrayIsTheOnlyReplica_ItStaysAndIsReported()
    {
        _cluster["m-1-1"].Master = _cluster["m-2-0"].Id;
        _cluster["m-2-1"].Master = _cluster["m-1-0"].Id;

        var existing = Assert.IsType<FormationResult.Adopt>(FormationPlan.Plan(_cluster.Observe(), _cluster.Desired));

        Assert.Contains(existing.Differences, difference =>
            difference.Code == "RI3030" && $"{difference}".Contains("is in shard 0 but replicates m-1-0"));
    }

    /// <summary>An adopted cluster may group its members differently.</summary>
    [Fact]
    public void Find_TheMasterOfItsShardHasAnotherReplica_TheStrayStays()
    {
        _cluster["m-2-1"].Master = _cluster["m-0-0"].Id;

        var strays = StrayReplicas.Find(_cluster.Observe());

        Assert.DoesNotContain(strays, stray => stray.Replica.Name == "m-0-1");
    }

    [Fact]
    public void Find_TheOwnReplicaHasNoLink_TheStrayStays()
    {
        var views = _cluster.Observe().Live.Select(view => view with { IsMasterLinkUp = view.Member.Name != "m-1-1" });

        Assert.Empty(StrayReplicas.Find(new ObservedCluster([.. views])));
    }

    private IEnumerable<FormationStep> Steps() =>
        Assert.IsType<FormationResult.Steps>(FormationPlan.Plan(_cluster.Observe(), _cluster.Desired)).Items;
}
