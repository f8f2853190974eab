using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>
/// The keys that a move only deletes with consent. A misplaced key may be the only copy, or outdated, or deleted on
/// its proper shard, and nothing shows which. So it is never moved to where clients would read it.
/// </summary>
public static class RingLosses
{
    /// <summary>The loss of all misplaced keys before a move has begun; null if there are none.</summary>
    /// <param name="where">The pool, for messages.</param>
    public static Risk? MisplacedKeys(string where, RingChange change, RingLoad load) =>
        Describe(where, change, load.Misplaced);

    /// <summary>The loss of the misplaced keys that aren't copies of a move; null if there are none.</summary>
    /// <param name="where">The pool, for messages.</param>
    public static Risk? Strays(string where, RingChange change, RingLoad load) => Describe(where, change, load.Strays);

    /// <summary>The loss if a move trusts the ring that proxies use, although the shards' markers disagree.</summary>
    /// <param name="doubt">The finding about the markers.</param>
    /// <param name="isSwitched">Whether proxies use the new ring.</param>
    public static Risk DoubtfulCopies(Diagnostic doubt, bool isSwitched)
    {
        var ring = isSwitched ? "new" : "old";
        var finding = doubt with { Cause = $"{doubt.Cause} The shards tell the proxies to use the {ring} ring." };
        return new Risk(RiskKind.Loss, finding)
        {
            Loss = $"all copies of keys on shards where the {ring} ring doesn't place them",
        };
    }

    private static Risk? Describe(string where, RingChange change, IEnumerable<MisplacedKeySample> byServer)
    {
        var shards = change.Members.Zip(byServer, (member, keys) => (member.Name, Keys: keys))
            .Where(shard => shard.Keys.Count > 0).OrderByDescending(shard => shard.Keys.Count).ToList();
        if (shards.Count == 0)
            return null;

        var total = shards.Sum(shard => shard.Keys.Count);
        var counts = Amounts.List(shards.Select(shard => $"{Amounts.Count(shard.Keys.Count)} on {shard.Name}"));
        var examples = shards.SelectMany(shard => shard.Keys.Examples.Select(key => $"{key} on {shard.Name}"))
            .Take(MisplacedKeySample.MaxExamples).ToList();
        var forExample = examples.Count == 0 ? "" : $" Examples are {Amounts.List(examples)}.";
        var finding = TwemproxyErrors.MisplacedKeys.At(
            where,
            $"The shards have {Amounts.Count(total, "key")} that the proxies look for on other shards: {counts}."
                + forExample,
            remedy: $"{DestructiveAdvice.DeleteMisplacedKeys()}.");
        return new Risk(RiskKind.Loss, finding)
        {
            Loss = $"the misplaced keys ({Amounts.Count(total)} now, and any more until this change is finished)",
        };
    }
}
