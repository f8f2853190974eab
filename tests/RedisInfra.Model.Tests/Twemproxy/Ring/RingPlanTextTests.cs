using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

/// <summary>Plans and refusals stay short at the size of 108 shards.</summary>
public sealed class RingPlanTextTests
{
    private const int Shards = 108;
    private const int MaxLines = 14;

    [Theory]
    [InlineData(3, Shards, false)]
    [InlineData(Shards, 3, false)]
    [InlineData(Shards, Shards + 1, false)]
    [InlineData(Shards, Shards, true)]
    public void Lines_ManyMoves_AreTheTenLargestAndTheSumOfTheOthers(int before, int after, bool changesHash)
    {
        var old = Pools.Numbered(before);
        var to = changesHash ? old with { Hash = RingHash.Murmur } : Pools.Numbered(after);
        var plan = RingPlanner.Plan(old, to, Load(RingChange.Between(old, to)));

        var lines = RingPlanText.Lines(plan);

        Assert.InRange(lines.Length, Excerpt.MaxRows, MaxLines);
        Assert.DoesNotContain(lines, line => line.Contains(" 0.0%", StringComparison.Ordinal));
        var keys = plan.Moves.Select(move => move.Keys).OrderDescending().ToList();
        Assert.Contains($" {Amounts.Count(keys[0], "key")} ", lines[1]);
        Assert.StartsWith($"  {Amounts.Count(keys.Count - Excerpt.MaxRows)} other moves ", lines[11]);
        Assert.Contains($" {Amounts.Count(keys.Skip(Excerpt.MaxRows).Sum(), "key")} ", lines[11]);
    }

    [Fact]
    public void Lines_FewMoves_HaveARowEach()
    {
        var (from, to) = (Pools.Numbered(4), Pools.Numbered(5));

        var lines = RingPlanText.Lines(RingPlanner.Plan(from, to, Load(RingChange.Between(from, to))));

        Assert.Equal(5, lines.Length);
        Assert.All(lines[1..], line => Assert.EndsWith("cache-4 joins the ring", line));
    }

    [Fact]
    public void Refusals_ThreeFaultsAtEachServer_AreAFewShortErrors()
    {
        var change = RingChange.Between(Pools.Numbered(3), Pools.Numbered(Shards));
        var servers = change.Members.Select(
            member => new RingMoveServer(member, "6.2.0") { MaxMemory = 1000, UsedMemory = 999 });
        var samples = Enumerable.Range(1, Shards).Select(keys => new MisplacedKeySample(keys, []));
        var load = Load(change) with { Misplaced = [.. samples] };
        var refusals = RingMoveRules.Refusals(change, [.. servers], load);
        var misplaced = new Consent(Allowed: "", Change: "").Refusal(RingLosses.MisplacedKeys("pool", change, load)!)!;

        var message = new DiagnosticException([.. refusals, misplaced]).Message;

        Assert.InRange(message.Split('\n').Length, 3, 5);
        Assert.InRange(message.Length, 1, 3000);
        Assert.Contains("108 on cache-107", message);
    }

    /// <summary>Ten million keys of 100 bytes, spread like the hashes.</summary>
    private static RingLoad Load(RingChange change)
    {
        const long keys = 10_000_000;
        var moves = change.Shares()
            .ToImmutableDictionary(share => (From: share.Old, To: share.Desired), share => (long)(share.Part * keys));
        var perServer = keys / change.Members.Length;
        return new RingLoad(moves, Keys: AtEach(perServer), Bytes: AtEach(100 * perServer));

        ImmutableArray<long> AtEach(long value) => [.. change.Members.Select(_ => value)];
    }
}
