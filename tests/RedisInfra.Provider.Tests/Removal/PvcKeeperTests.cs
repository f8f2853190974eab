using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Tests.Storage;

namespace RedisInfra.Provider.Tests.Removal;

/// <summary>The PVCs of a destroyed deployment are kept or deleted as declared, and are reported.
/// </summary>
public sealed class PvcKeeperTests
{
    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly List<string> _deleted = [];
    private readonly RedisInfraProvider _provider;

    public PvcKeeperTests()
    {
        _cluster.Add("PersistentVolumeClaim", "data-cache-0");
        _cluster.Add("PersistentVolumeClaim", "data-cache-1");
        _cluster.Add("PersistentVolumeClaim", "data-other-0", deployment: "other");
        _cluster.RecordGroups("");
        _cluster.Deleted = pvc => _deleted.Add(pvc.Name);
        _provider = _cluster.Provider(_engine);
    }

    public static TheoryData<string, string> Kinds => new()
    {
        { "cluster", "Redis Cluster \"cache\"" },
        { "sentinel", "Sentinel set \"cache\"" },
        { "twemproxy", "pool \"cache/alpha\"" },
        { "zookeeper", "ZookeeperEnsemble \"cache\"" },
    };

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Delete_KeptPvcs_AreReported(string kind, string whose)
    {
        await DeleteAsync(kind, Bags.Kubernetes());

        Assert.StartsWith(
            $"keeps 2 PVC(s) of {whose} with their data, because the retention policy is Retain: data-cache-0, "
            + "data-cache-1. To list them: kubectl get pvc -n prod -l ", Assert.Single(_engine.Lines).Message);
        Assert.Empty(_deleted);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Delete_PvcsThatGo_AreDeleted(string kind, string whose)
    {
        Assert.NotEmpty(whose);
        await DeleteAsync(kind, Bags.Pvcs("delete"));

        Assert.Equal(["data-cache-0", "data-cache-1"], _deleted);
    }

    /// <summary>A limited update can delete a Drain while the deployment stays.</summary>
    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Delete_WithoutARelease_PvcsStayWhateverIsDeclared(string kind, string whose)
    {
        Assert.NotEmpty(whose);
        _cluster.RecordGroups("cache");

        await DeleteAsync(kind, Bags.Pvcs("delete"));

        Assert.Empty(_deleted);
        Assert.Contains("because the deployment isn't being removed", Assert.Single(_engine.Lines).Message);
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("sentinel")]
    [InlineData("twemproxy")]
    [InlineData("zookeeper")]
    public async Task Delete_ATopology_GoesBeforeTheWorkloadAndTouchesNoPvc(string kind)
    {
        await DeleteAsync(kind, Bags.Pvcs("delete"), TopologyBags.Topology);

        Assert.Empty(_deleted);
    }

    [Fact]
    public async Task Delete_Preflight_NamesThePvcsOfPoolsThatWereRemovedEarlier()
    {
        var cluster = new FakeKubernetes();
        cluster.Add("PersistentVolumeClaim", "data-cache-a-0");
        cluster.Add("PersistentVolumeClaim", "data-cache-b-0");
        var withPool = Bags.Preflight().WithSpec("sizes", Bags.Map(("cache-b", new PropertyValue(1))));
        var afterRemoval = FormerSets.Add(withPool, Bags.Preflight());
        var inputs = FormerSets.Add(afterRemoval, Bags.Preflight());
        var urn = new Urn("urn:pulumi:dev::redis::redisinfra:index:Preflight::cache-preflight");

        await cluster.Provider(_engine).Delete(
            new DeleteRequest(urn, "prod/cache", inputs, TimeSpan.Zero, inputs), CancellationToken.None);

        Assert.Contains("removed earlier: data-cache-b-0. ", Assert.Single(_engine.Lines).Message);
    }

    private Task DeleteAsync(string kind, PropertyValue kubernetes, Urn? resource = null)
    {
        var inputs = TopologyBags.ForKind(kind).SetItem("kubernetes", kubernetes);
        var urn = resource ?? TopologyBags.Drain;
        return _provider.Delete(
            new DeleteRequest(urn, "prod/cache", inputs, TimeSpan.Zero, inputs), CancellationToken.None);
    }
}
