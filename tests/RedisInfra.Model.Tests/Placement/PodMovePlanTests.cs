using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Tests.Placement;

/// <summary>The first letter of a node's name is its zone. A comma separates groups.</summary>
public sealed class PodMovePlanTests
{
    [Theory]
    [InlineData("a1 a1 b1", "a1 b1 c1", "0-1>c1")]
    [InlineData("a1 a1 a1", "a1 b1 c1", "0-2>b1 0-1>c1")]
    [InlineData("a1 a2", "a1 a2 b1", "0-1>b1")]
    [InlineData("a1 a1", "a1 a2", "0-1>a2")]
    [InlineData("a1 a1 b1", "a1 b1", "")]
    [InlineData("a1 a1", "a1", "")]
    [InlineData("a1 a2 b1 b2 c1", "a1 a2 b1 b2 c1 d1", "")]
    public void Create_Group_MovesOnlyWhatLessensASinglePointOfFailure(string pods, string nodes, string expected) =>
        Assert.Equal(expected, Plan(pods, nodes, areShards: false));

    [Theory]
    [InlineData("a1 b1,a1 b1,a1 b1", "a1 b1 c1", "0-1>c1")]
    [InlineData("a1 b1,a1 b1,a1 b1,a1 b1,a1 b1,a1 b1", "a1 b1 c1", "0-1>c1 1-0>c1")]
    [InlineData("a1 b1,a1 b1,a1 c1", "a1 b1 c1", "")]
    [InlineData("a1 b1,a1 b1,a1 b1", "a1 b1 b2", "0-1>b2")]
    [InlineData("a1 b1,a1 b1,a1 b1,a1 b1", "a1 b1 c1", "")]
    public void Create_Shards_MovesOnlyIfAChoiceOfMastersBecomesSafe(string pods, string nodes, string expected) =>
        Assert.Equal(expected, Plan(pods, nodes, areShards: true));

    [Fact]
    public void Create_PodMustStay_MovesTheOtherPod() =>
        Assert.Equal("0-0>b1", Plan("a1 a1", "a1 b1", areShards: false, pinned: "0-1"));

    private static string Plan(string pods, string nodes, bool areShards, string pinned = "")
    {
        var groups = pods.Split(',').Select((members, shard) => members.Split(' ')
            .Select((node, number) => new PlacedPod($"{shard}-{number}", PlaceOf(node))).ToImmutableArray());
        var moves = PodMovePlan.Create(
            groups, areShards, pod => nodes.Split(' ').Where(_ => pod.Name != pinned).Select(PlaceOf));
        return string.Join(' ', moves.Select(move => $"{move.Pod.Name}>{move.Destinations[0].Node}"));
    }

    private static Place PlaceOf(string node) => new(node, node[..1]);
}
