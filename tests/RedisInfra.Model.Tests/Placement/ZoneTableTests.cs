using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Tests.Placement;

public sealed class ZoneTableTests
{
    private static readonly ZoneTable s_table = ZoneTable.Create(
        [new("node-1", "a"), new("node-10", "b"), new("bare", null)], [new("pinned", new("node-10", "b"))]);

    [Theory]
    [InlineData("pinned", "node-1", "label", "label")]
    [InlineData("pinned", "node-1", "", "a")]
    [InlineData("pinned", "new-node", "", "b")]
    [InlineData("other", "bare", "", null)]
    public void Find_SeveralSources_PrefersLabelThenNodeThenPod(string pod, string node, string label, string? zone) =>
        Assert.Equal(new Place(node, zone), s_table.Find(pod, node, label));

    [Fact]
    public void Find_NewNode_IsUnknown() => Assert.Null(s_table.Find("other", "node", ""));

    [Fact]
    public void Find_NewNodeOfAClusterWithoutZones_IsKnown() =>
        Assert.Equal(new Place("new", null), ZoneTable.Create([new("old", null)], []).Find("pod", "new", ""));

    [Fact]
    public void Find_NodesCouldNotBeRead_IsUnknown() => Assert.Null(new ZoneTable("").Find("pod", "node-1", ""));
}
