using RedisInfra.Contract.Placement;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Tests.Placement;

/// <summary>The letter before a node's number is its zone.</summary>
public sealed class EvenSpreadTests
{
    private const string Node = Place.NodeLabel;
    private const string Both = $"{Node} {Place.ZoneLabel}";

    [Theory]
    [InlineData(3, "a1 b1 c1", "d1", Both)]
    [InlineData(3, "1 2 3", "", Node)]
    [InlineData(3, "a1 b1 c1 4", "", Node)]
    [InlineData(3, "a1 a2 b1", "", Node)]
    [InlineData(3, "a1 b1", "c1", "")]
    [InlineData(5, "1 2 3", "", Node)]
    [InlineData(5, "1 2 3", "4", "")]
    [InlineData(5, "a1 b1 c1", "", Both)]
    [InlineData(5, "a1 b1 c1 c2 c3", "", Node)]
    [InlineData(5, "a1 a2 b1 b2 c1 c2", "", Both)]
    public void RequirableKeys_Always_LetEverySentinelStart(int count, string usable, string tainted, string expected)
    {
        var spread = new EvenSpread(
            count, [.. Places(usable).Select(place => new UsableNode(place, IsReady: true, IsCordoned: false))],
            [.. Places($"{usable} {tainted}")]);

        Assert.Equal(expected, string.Join(' ', spread.RequirableKeys([])));
    }

    [Fact]
    public void RequirableKeys_CordonedNode_KeepsTheRuleButDoesNotIntroduceIt()
    {
        var places = Places("1 2 3").ToList();
        var nodes = places.Select(place => new UsableNode(place, IsReady: true, IsCordoned: place.Node == "3"));
        var spread = new EvenSpread(3, [.. nodes], [.. places]);

        Assert.Equal(Node, Assert.Single(spread.RequirableKeys([Node])));
        Assert.Empty(spread.RequirableKeys([]));
    }

    [Theory]
    [InlineData("1 2 3", "1 2 3 4", true)]
    [InlineData("1 1 2 2 3", "1 2 3", true)]
    [InlineData("1 1 2 2 3", "1 2 3 4", false)]
    public void Allows_OnlyPodsThatCouldStartAgainOnTheirNodes(string pods, string nodes, bool expected) =>
        Assert.Equal(expected, new EvenSpread(5, [], [.. Places(nodes)]).Allows([.. Places(pods)], Node));

    private static IEnumerable<Place> Places(string nodes) => nodes.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(node => new Place(node, node.Length > 1 ? node[..1] : null));
}
