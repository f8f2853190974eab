using System.Collections.Immutable;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Sentinel;

/// <summary>
/// Decides which instances Sentinels may forget. They never forget one another or a replica by themselves, and count
/// the majority over all known Sentinels, dead ones included.
/// </summary>
public static class PruneRules
{
    /// <summary>
    /// Finds instances that don't answer and that every Sentinel considers down. If one Sentinel still reaches an
    /// instance, it is only unreachable from here, and stays.
    /// </summary>
    public static ImmutableArray<StaleInstance> Stale(ObservedSet set)
    {
        var sentinels =
            from one in set.Watching
            from other in one.Sentinels
            where !set.Answers(other)
            group (By: one.Endpoint, other.Endpoint, other.IsDown) by other.Id into same
            where same.All(view => view.IsDown)
            select new StaleInstance(same.First().Endpoint, true, [.. same.Select(view => view.By)]);
        var replicas =
            from one in set.Watching
            from replica in one.Replicas
            where !set.AnswersAt(replica.Endpoint)
            group (By: one.Endpoint, replica.IsDown) by replica.Endpoint into same
            where same.All(view => view.IsDown)
            select new StaleInstance(same.Key, false, [.. same.Select(view => view.By)]);
        return
        [
            .. sentinels.OrderBy(Order, StringComparer.Ordinal), .. replicas.OrderBy(Order, StringComparer.Ordinal),
        ];
    }

    /// <summary>Lists the reasons why nothing may be forgotten now; empty if it may.</summary>
    public static ImmutableArray<Diagnostic> Refusals(ObservedSet set) => Refusals(set, []);

    /// <summary>Lists the reasons why nothing may be forgotten now; empty if it may.</summary>
    /// <param name="set">The observed set, without Sentinels that stopped watching.</param>
    /// <param name="letGo">Sentinels that stopped watching: they are up but don't count.</param>
    public static ImmutableArray<Diagnostic> Refusals(ObservedSet set, ImmutableArray<StaleInstance> letGo)
    {
        var found = ImmutableArray.CreateBuilder<Diagnostic>();
        found.AddRange(SentinelHealth.Check(set).Where(one => SentinelHealth.IsUnclear(one.Code)));
        var left = set.Watching.Count();
        foreach (var sentinel in set.Watching.Where(one => one.Quorum > left))
        {
            found.Add(new Diagnostic("RI3523", $"sentinel {sentinel.Endpoint}",
                $"its quorum is {sentinel.Quorum} and {left} Sentinels would be left",
                "no failover could start any more", "Start Sentinels, or lower the quorum with SENTINEL SET first"));
        }
        foreach (var view in set.Watching.SelectMany(one => one.Sentinels.Select(other => (one, other)))
            .Where(view => !set.Answers(view.other) && !view.other.IsDown
                && letGo.All(gone => gone.Endpoint != view.other.Endpoint)))
        {
            found.Add(new Diagnostic("RI3522", $"sentinel {view.other.Endpoint}",
                $"it doesn't answer here, and {view.one.Endpoint} considers it up",
                "it may only be unreachable from here, and a majority without it could elect a second master",
                "Check its pod. If it is gone, wait until the others consider it down"));
        }
        return [.. found.DistinctBy(one => (one.Code, one.Where))];
    }

    /// <summary>
    /// Whether a reset Sentinel has recovered: it knows all others that answer and all replicas of the master, and no
    /// instance that is gone. Only then may the next one be reset.
    /// </summary>
    public static bool IsWhole(ObservedSet before, ObservedSentinel now, ImmutableArray<StaleInstance> stale)
    {
        if (now.Problem is not null || !now.IsWatching || now.QuorumProblem is not null
            || before.Master is not { } master || before.Identity(now.Master) != master.RunId)
        {
            return false;
        }

        var others = before.Watching.Where(one => one.Id != now.Id).Select(one => one.Id).ToHashSet();
        var replicas = before.Answering.Where(one => one.IsReplicaOf(master));
        var known = now.Replicas.Select(one => before.Identity(one.Endpoint)).ToHashSet();
        return others.SetEquals(now.Sentinels.Select(one => one.Id))
            && replicas.All(one => known.Contains(one.RunId))
            && !now.Replicas.Any(one => stale.Any(gone => !gone.IsSentinel && gone.Endpoint == one.Endpoint));
    }

    private static string Order(StaleInstance one) => one.Endpoint;
}
