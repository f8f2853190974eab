using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel;

/// <summary>Decides whether a master may hand over, and to which replicas.</summary>
public static class SwitchoverRules
{
    /// <summary>
    /// The replicas that Sentinel may choose: it takes the lowest priority above 0, then the one with the most data,
    /// then the smallest id, and can't be told which. So all of them must have all data.
    /// </summary>
    public static ImmutableArray<ObservedServer> Candidates(ObservedSet set) => set.Master is not { } master ? [] :
    [
        .. set.Answering.Where(one => one.Priority > 0 && one.IsReplicaOf(master))
            .OrderBy(one => one.Priority).ThenBy(one => one.RunId, StringComparer.Ordinal),
    ];

    /// <summary>Lists the reasons why the master must keep its role; empty if it may hand over.</summary>
    public static ImmutableArray<Diagnostic> Refusals(ObservedSet set)
    {
        var found = ImmutableArray.CreateBuilder<Diagnostic>();
        found.AddRange(SentinelHealth.Check(set).Where(SentinelHealth.IsUnclear));
        if (set.Master is null)
            return found.ToImmutable();
        var candidates = Candidates(set);
        if (candidates.IsEmpty)
        {
            found.Add(ServerErrors.NoReplicaToPromote.At(
                $"master \"{set.MasterName}\"",
                "No replica with a replica-priority above 0 answers.",
                remedy: "Start a replica, or set replica-priority to 100 on one."));
        }
        foreach (var replica in candidates.Where(one => !one.IsLinkUp))
            found.Add(Behind(replica.Endpoint, "The link of this replica to the master is down."));
        var unseen = set.Watching.SelectMany(one => one.Replicas)
            .Where(one => !one.IsDown && !set.AnswersAt(one.Endpoint)).Select(one => one.Endpoint).Distinct();
        foreach (var endpoint in unseen.Order(StringComparer.Ordinal))
            found.Add(Behind(endpoint, "This replica is unreachable from here, but a Sentinel considers it up."));
        return found.ToImmutable();
    }

    private static Diagnostic Behind(string endpoint, string text) => SentinelErrors.ReplicaMayLackWrites.At(
        $"replica {endpoint}", text, cause: "The Sentinels may promote it, and it may lack writes.");
}
