using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel;

/// <summary>Decides whether a master may switch over, and to which replicas.</summary>
public static class SwitchoverRules
{
    /// <summary>
    /// The replicas that Sentinel may choose: it takes the lowest priority above 0, then the one with the most data,
    /// then the smallest id, and can't be told which. So all of them must have all data.
    /// </summary>
    public static ImmutableArray<ObservedServer> Candidates(ObservedSet set)
    {
        if (set.Master is not { } master)
            return [];

        var replicas = set.Answering.Where(server => server.Priority > 0 && server.IsReplicaOf(master));
        return [.. replicas.OrderBy(server => server.Priority).ThenBy(server => server.RunId, StringComparer.Ordinal)];
    }

    /// <summary>Lists the reasons why the master must keep its role; empty if it may switch over.</summary>
    public static ImmutableArray<Diagnostic> Refusals(ObservedSet set)
    {
        var refusals = ImmutableArray.CreateBuilder<Diagnostic>();
        refusals.AddRange(SentinelHealth.Check(set).Where(SentinelHealth.IsUnclear));
        if (set.Master is null)
            return refusals.ToImmutable();
        var candidates = Candidates(set);
        if (candidates.IsEmpty)
        {
            refusals.Add(ServerErrors.NoReplicaToPromote.At(
                $"master \"{set.MasterName}\"",
                "No replica with a replica-priority above 0 answers.",
                remedy: "Start a replica, or set replica-priority to 100 on one."));
        }
        foreach (var replica in candidates.Where(replica => !replica.IsLinkUp))
            refusals.Add(Behind(replica.Endpoint, "The link of this replica to the master is down."));
        var unseen = set.Watching.SelectMany(sentinel => sentinel.Replicas)
            .Where(replica => !replica.IsDown && !set.AnswersAt(replica.Endpoint))
            .Select(replica => replica.Endpoint).Distinct();
        foreach (var endpoint in unseen.Order(StringComparer.Ordinal))
            refusals.Add(Behind(endpoint, "This replica is unreachable from here, but a Sentinel considers it up."));
        return refusals.ToImmutable();
    }

    private static Diagnostic Behind(string endpoint, string text) => SentinelErrors.ReplicaMayLackWrites.At(
        $"replica {endpoint}", text, cause: "The Sentinels may promote it, and it may lack writes.");
}
