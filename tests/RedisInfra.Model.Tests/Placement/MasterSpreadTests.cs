using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Tests.Placement;

/// <summary>A shard is written as the nodes of its members, the master first. The node "a1" is in zone "a".</summary>
public sealed class MasterSpreadTests
{
    private const int Layouts = 2_000;

    [Theory]
    [InlineData("a1 b1, b1 c1, c1 a1", "")]
    [InlineData("a1 b1, a1 c1, b1 c1", "s1-1")]
    [InlineData("a1 b1, a2 c1, b1 c1", "s1-1")]
    [InlineData("a1 b1, a1 b1, b1 c1", "s2-1 s0-1")]
    [InlineData("a1 b1, a1 c1, a1 b1", "s0-1 s1-1")]
    public void Plan_ThreeZones_LeavesOneMasterInEach(string layout, string promoted)
    {
        var plan = MasterSpread.Plan(Parse(layout));

        Assert.Equal(promoted, Promoted(plan));
        Assert.Empty(plan.Crowded(FailureDomainKind.Zone));
    }

    [Theory]
    [InlineData("a1 b1, a1 b1, a1 b1")]
    [InlineData("a1 b1, a1 c1, b1 c1, c1 b1")]
    [InlineData("a1, a1, a1")]
    public void Plan_NoSinglePointOfFailureCanBeRemoved_HasNoSwitchover(string layout) =>
        Assert.Empty(MasterSpread.Plan(Parse(layout)).Switchovers);

    [Fact]
    public void Plan_TwoZones_StillSpreadsOverTheNodes()
    {
        var plan = MasterSpread.Plan(Parse("a1 b1, a1 b2, a2 b1"));

        Assert.Empty(plan.Crowded(FailureDomainKind.Node));
        Assert.Single(plan.Crowded(FailureDomainKind.Zone));
    }

    [Theory]
    [InlineData(FailureDomainKind.Node)]
    [InlineData(FailureDomainKind.Zone)]
    public void Plan_SomeChoiceOfMastersIsSafe_ReachesASafeChoice(FailureDomainKind kind)
    {
        foreach (var layout in RandomLayouts())
        {
            var shards = Parse(layout);
            var canBeSafe = AllChoices(shards).Any(masters => IsSafe(masters, kind));

            var masters = MasterSpread.Plan(shards).Shards.Select(shard => shard.Master).ToList();

            Assert.True(IsSafe(masters, kind) == canBeSafe, layout);
        }
    }

    [Fact]
    public void Plan_OnlyItsFirstSwitchoverIsMadeEachTime_ComesToAnEnd()
    {
        foreach (var layout in RandomLayouts())
        {
            var shards = Parse(layout);
            for (var made = 0; MasterSpread.Plan(shards).Switchovers is [var first, ..]; made++)
            {
                Assert.True(made < 2 * shards.Count, layout);
                var index = shards.FindIndex(shard => shard.Master == first.Master);
                shards[index] = shards[index].SwitchOver(first.Replica);
            }
        }
    }

    private static IEnumerable<string> RandomLayouts()
    {
        for (var seed = 0; seed < Layouts; seed++)
        {
            var random = new Random(seed);
            var zones = random.Next(1, 5);
            var nodesPerZone = random.Next(1, 4);
            var members = random.Next(2, 4);
            var shards = Enumerable.Range(0, random.Next(3, 7))
                .Select(_ => string.Join(' ', Enumerable.Range(0, members).Select(_ => RandomNode())));
            yield return string.Join(", ", shards);

            string RandomNode() => $"{(char)('a' + random.Next(zones))}{random.Next(nodesPerZone)}";
        }
    }

    private static IEnumerable<List<PlacedPod>> AllChoices(List<PlacedShard> shards)
    {
        if (shards is not [var first, .. var rest])
            return [[]];
        return AllChoices(rest).SelectMany(
            _ => first.Replicas.Add(first.Master), (others, master) => others.Append(master).ToList());
    }

    private static bool IsSafe(List<PlacedPod> masters, FailureDomainKind kind) =>
        masters.GroupBy(master => master.Place.DomainOf(kind)).All(lost => 2 * lost.Count() < masters.Count);

    private static string Promoted(MasterSpread plan) =>
        string.Join(' ', plan.Switchovers.Select(switchover => switchover.Replica.Name));

    private static List<PlacedShard> Parse(string layout) => [.. layout.Split(", ").Select(ParseShard)];

    private static PlacedShard ParseShard(string nodes, int shard)
    {
        var members = nodes.Split(' ')
            .Select((node, member) => new PlacedPod($"s{shard}-{member}", new(node, node[..1]))).ToList();
        return new(members[0], [.. members.Skip(1)]);
    }
}
