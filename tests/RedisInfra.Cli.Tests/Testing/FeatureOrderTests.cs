using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public class FeatureOrderTests
{
    private const string Backups = "infra/RedisInfra.Model/Backups/A.cs";
    private const string Sentinel = "infra/RedisInfra.Agent/Sentinel/A.cs";
    private const string Zookeeper = "tests/Kubernetes.Tests/Zookeeper/A.cs";

    [Fact]
    public void Choose_SomeFeaturesChanged_HasEachFeatureOnce_AndTheChangedFirst()
    {
        var order = FeatureOrder.Choose(new([[Sentinel], [Backups, "README.md"], [Backups], [Backups]], Rotation: 7));

        Assert.Equal(["backups", "sentinel"], order.TakeWhile(ranked => ranked.IsChanged).Select(Name));
        Assert.Equal(Features.All.Select(feature => feature.Name).Order(), order.Select(Name).Order());
    }

    [Fact]
    public void Choose_ALargeOlderCommit_DoesNotOutweighTheNewestCommit()
    {
        var order = FeatureOrder.Choose(new([[Sentinel], [.. Enumerable.Repeat(Backups, 100)]], Rotation: 0));

        Assert.Equal("sentinel", Name(order[0]));
    }

    [Fact]
    public void Choose_ManyFeaturesChanged_TheSecondDependsOnTheCommit()
    {
        var orders = Enumerable.Range(0, 2)
            .Select(rotation => FeatureOrder.Choose(new([[Backups], [Sentinel], [Zookeeper]], rotation)))
            .ToList();

        Assert.Equal(["backups", "backups"], orders.Select(order => Name(order[0])));
        Assert.Equal(["sentinel", "zookeeper"], orders.Select(order => Name(order[1])));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Choose_AFeatureThatWasHardlyChanged_ComesAfterThoseWithManyChanges(int rotation)
    {
        var order = FeatureOrder.Choose(new([[Backups], [Sentinel], [Backups, Sentinel, Zookeeper]], rotation));

        Assert.Equal(["backups", "sentinel", "zookeeper"], order.Take(3).Select(Name));
    }

    [Fact]
    public void Choose_NothingChanged_EachFeatureComesFirstForSomeCommit()
    {
        var first = Enumerable.Range(0, Features.All.Count).Select(rotation => FeatureOrder.Choose(new([], rotation)));

        Assert.Equal(Features.All, first.Select(order => order[0].Feature));
    }

    private static string Name(RankedFeature ranked) => ranked.Feature.Name;
}
