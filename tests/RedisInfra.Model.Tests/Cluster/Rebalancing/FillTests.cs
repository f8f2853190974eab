using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Rebalancing;

/// <summary>How evenly plans fill the shards.</summary>
public sealed class FillTests
{
    private const long MiB = 1024 * 1024;

    [Theory]
    [InlineData(SlotBalance.Slots)]
    [InlineData(SlotBalance.Bytes)]
    public void Plan_FourLargeTagsInAFullShard_EachShardGetsOne(SlotBalance balance)
    {
        var cluster = Growing(3, 1);
        var load = Load(500, (100, 6 * MiB), (2000, 6 * MiB), (3000, 6 * MiB), (5000, 6 * MiB));
        load = load with { Memory = load.Memory.Add("a-0", new MemoryUse(30 * MiB, 30 * MiB, "noeviction")) };

        var plan = cluster.Steps(cluster.Request() with { Balance = balance }, load);
        cluster.Apply(plan);

        Assert.All(Fill(cluster, load), bytes => Assert.InRange(bytes, 7 * MiB, 9 * MiB));
        Assert.Equal(Fill(cluster, load), plan.Fill.Select(shard => shard.BytesAfter));
        Assert.InRange(plan.Slots, 4096, 4100);
    }

    [Fact]
    public void Plan_LargeTagsBesideNearlyEmptySlots_DoesNotGatherThoseSlotsOnOneMaster()
    {
        var cluster = Growing(3, 1);
        var load = Load(300, (553, 28 * MiB), (685, 47 * MiB), (4615, 38 * MiB), (4748, 56 * MiB), (7141, 14 * MiB));

        cluster.Apply(cluster.Steps(cluster.Request() with { Balance = SlotBalance.Bytes }, load));

        Assert.InRange(Fill(cluster, load).Max(), 0, 58 * MiB);
        Assert.All(cluster.Nodes, node => Assert.InRange(node.Slots.Count, 4000, 4200));
    }

    [Fact]
    public void Plan_AllSlotsOfOneShardAreHeavy_ExchangesThemForLightOnesInStages()
    {
        var cluster = Growing(3, 1);
        var load = Load(500, [.. Enumerable.Range(0, 5461).Select(slot => (slot, 20_000L))]);

        var plan = cluster.Steps(cluster.Request(), load);
        var request = cluster.Request() with { Target = plan.Target };
        while (cluster.Plan(request, load) is RebalanceResult.Steps { Plan: var rest })
        {
            var stage = rest.FirstStage();
            Assert.Empty(stage.Select(move => move.From).Intersect(stage.Select(move => move.To)));
            cluster.Apply(rest with { Moves = stage });
        }

        Assert.All(cluster.Nodes, node => Assert.Equal(4096, node.Slots.Count));
        Assert.InRange(Fill(cluster, load).Max(), 0, Fill(cluster, load).Average() * 1.05);
    }

    [Theory]
    [InlineData(3, 4)]
    [InlineData(4, 3)]
    [InlineData(3, 6)]
    [InlineData(6, 4)]
    [InlineData(4, 4)]
    public void Plan_SkewedDataByBytes_IsWithinTenPercentOfTheBestAndThenRests(int before, int after)
    {
        for (var seed = 0; seed < 15; seed++)
        {
            var random = new Random(seed);
            var cluster = Growing(before, after - before);
            var (load, tags) = Skewed(random);
            var leaving = cluster.Nodes.Skip(after).Select(node => node.Member.Name);
            var request = cluster.Request([.. leaving]) with { Balance = SlotBalance.Bytes };

            var owned = cluster.Nodes.Take(Math.Min(before, after)).ToDictionary(node => node, node => node.Slots);
            if (cluster.Plan(request, load) is RebalanceResult.Steps steps)
                cluster.Apply(steps.Plan);

            // A master that gave away all of its slots could become a replica before it gets other slots.
            Assert.All(owned, master => Assert.Contains(master.Value, master.Key.Slots.Contains));
            var best = Math.Max(load.LoadOf(SlotSet.All).Bytes / after, BestOf(tags, new long[after], 0));
            // An imbalance just below the tolerance is left alone.
            var limit = best * (before == after ? 1.12 : 1.1);
            Assert.True(Fill(cluster, load).Max() <= limit, $"seed {seed}: {Fill(cluster, load).Max()} for {best}");
            Assert.IsType<RebalanceResult.Balanced>(cluster.Plan(request, WithNoise(load, random)));
        }
    }

    [Theory]
    [InlineData(3, 4)]
    [InlineData(4, 3)]
    [InlineData(3, 5)]
    public void Plan_SkewedDataBySlots_KeepsTheCountsEvenAndSpreadsTheTags(int before, int after)
    {
        for (var seed = 0; seed < 6; seed++)
        {
            var cluster = Growing(before, after - before);
            var (load, tags) = Skewed(new Random(seed));
            var request = cluster.Request([.. cluster.Nodes.Skip(after).Select(node => node.Member.Name)]);

            cluster.Apply(cluster.Steps(request, load));

            var share = SlotRange.SlotCount / after;
            Assert.All(cluster.Nodes.Take(after), node => Assert.InRange(node.Slots.Count, share, share + 1));
            var best = ((load.LoadOf(SlotSet.All).Bytes - tags.Sum()) / after) + BestOf(tags, new long[after], 0);
            Assert.True(Fill(cluster, load).Max() <= best * 1.1, $"seed {seed}: {Fill(cluster, load).Max()}, {best}");
            Assert.IsType<RebalanceResult.Balanced>(cluster.Plan(request, load));
        }
    }

    /// <summary>Slots of 10,000 bytes, and of more in the first of three shards.</summary>
    [Theory]
    [InlineData(SlotBalance.Bytes, 11_500, false)]
    [InlineData(SlotBalance.Bytes, 11_700, true)]
    [InlineData(SlotBalance.Slots, 50_000, false)]
    public void Plan_SameShards_CorrectsOnlyByBytesAndOverTenPercent(SlotBalance balance, long bytes, bool moves)
    {
        var cluster = StandingCluster.Even(3);
        var load = Load(10_000, [.. cluster["a-0"].Slots.Select(slot => (slot, bytes))]);

        var result = cluster.Plan(cluster.Request() with { Balance = balance }, load);

        Assert.Equal(moves, result is RebalanceResult.Steps);
    }

    [Fact]
    public void Plan_AFewSlotsMovedByHand_GoBackWithoutTheLargeOnes()
    {
        var cluster = StandingCluster.Even(3);
        Move(cluster, "0-9", "a-0", "b-0");

        Assert.Equal(10, cluster.Steps(cluster.Request(), Load(0, (99, 9 * MiB), (999, 9 * MiB))).Slots);
    }

    [Fact]
    public void Plan_UnevenCountsWithoutData_StayByBytesAndAreEvenedBySlots()
    {
        var cluster = StandingCluster.Even(3);
        Move(cluster, "0-4999", "a-0", "b-0");

        Assert.IsType<RebalanceResult.Balanced>(cluster.Plan(cluster.Request() with { Balance = SlotBalance.Bytes }));
        Assert.InRange(cluster.Steps(cluster.Request()).Slots, 4999, 5000);
    }

    [Fact]
    public void Plan_InterruptedGrowthByBytesWithoutData_GivesTheNewShardItsShare()
    {
        var cluster = Growing(3, 1);
        Move(cluster, "0-9", "a-0", "d-0");

        cluster.Apply(cluster.Steps(cluster.Request() with { Balance = SlotBalance.Bytes, FirstNewShard = 3 }));

        Assert.InRange(cluster["d-0"].Slots.Count, 4095, 4097);
    }

    [Fact]
    public void Plan_ASlotThatWouldOverfillTheEmptiestShard_GoesToAnother()
    {
        var cluster = StandingCluster.Even(3);
        var load = Load(0, (1, 20 * MiB), (2, 20 * MiB), (16_000, MiB));
        load = load with { Memory = load.Memory.Add("b-0", new MemoryUse(MiB, 10 * MiB, "noeviction")) };

        var plan = cluster.Steps(cluster.Request() with { Balance = SlotBalance.Bytes }, load);

        Assert.Equal("c-0", plan.Moves.Single(move => move.From.Name == "a-0").To.Name);
    }

    [Fact]
    public void Plan_ATagLargerThanAShare_StaysAndIsNamed()
    {
        var cluster = Growing(3, 1);
        var load = Load(500, (700, 50 * MiB));
        load = load with { MainContents = load.MainContents.Add(700, "hash tag {eu}") };

        var plan = cluster.Steps(cluster.Request(), load);

        Assert.DoesNotContain(plan.Moves, move => move.Slots.Contains(700));
        Assert.Contains("The hash tag {eu} is too large", $"{plan.Warnings.Single(found => found.Code == "RI3224")}");
    }

    [Fact]
    public void Plan_WithTheTargetOfAnotherSample_MakesTheMovesThatWereShown()
    {
        var cluster = Growing(3, 1);
        var shown = cluster.Steps(cluster.Request(), Skewed(new Random(1)).Load);
        var request = cluster.Request() with { Target = SlotTarget.Parse($"{shown.Target}") };

        var plan = cluster.Steps(request, Skewed(new Random(2)).Load);

        Assert.Equal(shown.Moves.Select(move => move.Slots), plan.Moves.Select(move => move.Slots));
    }

    [Fact]
    public void Plan_WithATargetThatNoLongerFits_IsRefused()
    {
        var cluster = Growing(3, 1);
        var target = cluster.Steps(cluster.Request()).Target!;
        var foreign = target with { Masters = [Redis.ClusterNodes.NodeId.Parse(new string('f', 40))] };

        Assert.Matches("RI3311.*another cluster", Text(foreign));
        Assert.Matches("RI3311.*3 shards", Text(target with { After = target.After[..3] }));
        Move(cluster, "3000", "a-0", "b-0");
        Assert.Matches("RI3311.*Shard 1 owns the slots 3000", Text(target));
        Assert.Throws<FormatException>(() => SlotTarget.Parse($"{target with { After = target.After[..3] }}"));

        string Text(SlotTarget shown) => StandingCluster.Text(cluster.Plan(cluster.Request() with { Target = shown }));
    }

    [Theory]
    [InlineData(SlotBalance.Slots)]
    [InlineData(SlotBalance.Bytes)]
    public void Plan_HundredShardsWithZipfSlots_EndsNearTheLargestSlot(SlotBalance balance)
    {
        var cluster = Growing(100, 8);
        int[] slots = [.. SlotSet.All];
        new Random(1).Shuffle(slots);
        var load = Load(0, [.. slots.Select((slot, rank) => (slot, 1000 * MiB / (rank + 20)))]);

        cluster.Apply(cluster.Steps(cluster.Request() with { Balance = balance }, load));

        Assert.InRange(Fill(cluster, load).Max(), 0, Fill(cluster, load).Average() * 1.1);
    }

    private static StandingCluster Growing(int shards, int added)
    {
        var cluster = StandingCluster.Even(shards);
        for (var i = 0; i < added; i++)
            cluster.AddShard();
        return cluster;
    }

    private static void Move(StandingCluster cluster, string slots, string from, string to)
    {
        cluster[from].Slots = cluster[from].Slots.Except(SlotSet.Parse(slots));
        cluster[to].Slots = cluster[to].Slots.Union(SlotSet.Parse(slots));
    }

    private static ClusterLoad Load(long usualBytes, params (int Slot, long Bytes)[] others)
    {
        var slots = Enumerable.Repeat(new SlotLoad(1, usualBytes), SlotRange.SlotCount).ToArray();
        foreach (var (slot, bytes) in others)
            slots[slot] = new SlotLoad(1, bytes);
        return ClusterLoad.Empty with { Slots = [.. slots] };
    }

    /// <summary>Up to 9 tags, all in one shard or anywhere, beside no, little or much other data.</summary>
    private static (ClusterLoad Load, long[] Tags) Skewed(Random random)
    {
        var within = random.Next(2) == 0 ? 2700 : SlotRange.SlotCount;
        (int Slot, long Bytes)[] tags = [.. Enumerable.Range(0, random.Next(1, 10))
            .Select(_ => (Slot: random.Next(within), Bytes: random.Next(2, 20) * MiB)).DistinctBy(tag => tag.Slot)];
        long[] usual = [0, 300, 3000];
        return (Load(usual[random.Next(usual.Length)], tags), [.. tags.Select(tag => tag.Bytes).OrderDescending()]);
    }

    private static ClusterLoad WithNoise(ClusterLoad load, Random random) => load with
    {
        Slots = load.Slots.Select(slot => slot with { Bytes = slot.Bytes * random.Next(98, 103) / 100 })
            .ToImmutableArray(),
    };

    /// <summary>The fullest shard in the best distribution of the tags, by trying all.</summary>
    private static long BestOf(long[] tags, long[] shards, int next)
    {
        if (next == tags.Length)
            return shards.Max();
        var best = long.MaxValue;
        foreach (var shard in Enumerable.Range(0, shards.Length).DistinctBy(shard => shards[shard]).ToList())
        {
            shards[shard] += tags[next];
            best = Math.Min(best, BestOf(tags, shards, next + 1));
            shards[shard] -= tags[next];
        }

        return best;
    }

    private static long[] Fill(StandingCluster cluster, ClusterLoad load) =>
        [.. cluster.Nodes.Select(node => load.LoadOf(node.Slots).Bytes)];
}
