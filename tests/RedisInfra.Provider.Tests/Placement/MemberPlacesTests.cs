using k8s.Models;
using RedisInfra.Contract.Placement;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Provider.Placement;

namespace RedisInfra.Provider.Tests.Placement;

/// <summary>The table of zones only causes an update if a member needs that.</summary>
public sealed class MemberPlacesTests
{
    private static readonly ZoneTable s_table = ZoneTable.Create([new("old", "a")], []);

    [Theory]
    [InlineData("old", "a", null, false)]
    [InlineData("old", "b", null, true)]
    [InlineData("new", "c", null, true)]
    [InlineData("new", "c", "c", false)]
    public void IsTableOutdated_NewNode_DependsOnTheMember(string node, string zone, string? label, bool isOutdated)
    {
        var nodes = new NodeList([Node(node, zone), Node("added-by-an-autoscaler", "d")]);

        Assert.Equal(isOutdated, new MemberPlaces([Pod(node, label)], nodes, s_table).IsTableOutdated);
    }

    [Fact]
    public void IsTableOutdated_NodesMayNotBeRead_OnlyWithoutATable()
    {
        var places = new MemberPlaces([Pod("new", zoneLabel: null)], Nodes: null, s_table);

        Assert.False(places.IsTableOutdated);
        Assert.Equal("cache-0-0", Assert.Single(places.Unplaced));
        Assert.True((places with { Table = null }).IsTableOutdated);
    }

    private static V1Node Node(string name, string zone) => new() { Metadata = Metadata(name, zone) };

    private static V1Pod Pod(string node, string? zoneLabel) =>
        new() { Metadata = Metadata("cache-0-0", zoneLabel), Spec = new() { NodeName = node } };

    private static V1ObjectMeta Metadata(string name, string? zone) => new()
    {
        Name = name,
        Labels = zone is null ? null : new Dictionary<string, string> { [Place.ZoneLabel] = zone },
    };
}
