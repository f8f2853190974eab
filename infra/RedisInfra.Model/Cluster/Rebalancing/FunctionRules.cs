using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Checks functions: neither joining nor moving slots copies them (hazard 13, redis #11780).</summary>
internal static class FunctionRules
{
    public static IEnumerable<Diagnostic> Refusals(RebalanceDraft draft)
    {
        if (draft.Moves.IsEmpty)
            yield break;
        var sets = Loaded(draft).GroupBy(master => master.View!.FunctionsDigest, StringComparer.Ordinal).ToList();
        if (sets.Count < 2)
            yield break;
        yield return ClusterErrors.FunctionsDiffer.At(
            draft.Input.Where, $"{sets[0].First().Name} and {sets[1].First().Name} have different functions.");
    }

    /// <summary>
    /// Lists the staying masters that have no functions, each with the master from which it gets them.
    /// </summary>
    public static ImmutableArray<FunctionCopy> Copies(RebalanceDraft draft)
    {
        var from = Loaded(draft).FirstOrDefault();
        if (from is null)
            return [];
        return
        [
            .. draft.Input.PlannedMasters
                .Where(master => master.Shard is not null && master.View?.FunctionsDigest is null or "")
                .OrderBy(master => master.Name, StringComparer.Ordinal)
                .Select(master => new FunctionCopy(from.Member, master.Member)),
        ];
    }

    private static IEnumerable<PlannedMaster> Loaded(RebalanceDraft draft) => draft.Input.PlannedMasters
        .Where(master => master.View is { FunctionsDigest.Length: > 0 })
        .OrderBy(master => master.Name, StringComparer.Ordinal);
}
