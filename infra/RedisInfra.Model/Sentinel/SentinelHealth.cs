using System.Collections.Immutable;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Sentinel;

/// <summary>Checks the state of a set: its Sentinels, master and replicas.</summary>
public static class SentinelHealth
{
    /// <summary>The code of the finding that Sentinels still know a replica that is gone.</summary>
    internal const string StaleReplica = "RI3509";

    private const int FewestSentinels = 3;

    /// <summary>Lists all findings, warnings included; empty if there are none.</summary>
    public static ImmutableArray<Diagnostic> Check(ObservedSet set) =>
    [
        .. Sentinels(set), .. Agreement(set), .. Count(set), .. Servers(set), .. Replicas(set), .. Stale(set),
    ];

    /// <summary>
    /// Whether a finding leaves it uncertain which server is the master: then nothing may be changed.
    /// </summary>
    public static bool IsUnclear(string code) => code is "RI3502" or "RI3503" or "RI3504" or "RI3511" or "RI3512";

    private static IEnumerable<Diagnostic> Sentinels(ObservedSet set)
    {
        var stale = StaleInstances.Find(set).Select(one => one.Endpoint).ToHashSet();
        foreach (var sentinel in set.Sentinels)
        {
            if (sentinel.Problem is { } problem)
            {
                if (stale.Contains(sentinel.Endpoint))
                    continue;
                yield return new Diagnostic("RI3501", Name(sentinel), problem.TrimEnd('.'), "all Sentinels must answer",
                    "Check its pod, and the log of its agent");
            }
            else if (!sentinel.IsWatching)
            {
                yield return new Diagnostic("RI3502", Name(sentinel), $"it doesn't watch \"{set.MasterName}\"",
                    "its agent only gives it a master when it starts",
                    DestructiveAdvice.DeletePod("its pod", Evidence.Sentinel));
            }
            else
            {
                foreach (var found in OfOne(set, sentinel))
                    yield return found;
            }
        }
    }

    private static IEnumerable<Diagnostic> OfOne(ObservedSet set, ObservedSentinel sentinel)
    {
        if (sentinel.QuorumProblem is { } problem)
        {
            yield return new Diagnostic("RI3511", Name(sentinel), $"it reports: {problem.TrimEnd('.')}",
                "no failover can start without them",
                "Start the Sentinels that don't run. If all run, this one knows others that don't exist: check who may "
                + $"publish to __sentinel__:hello. {DestructiveAdvice.ResetSentinels()}");
        }
        var wrong = sentinel.MasterFlags.Where(flag => flag is not "master").ToList();
        if (wrong.Count > 0)
        {
            yield return new Diagnostic("RI3512", Name(sentinel),
                $"it reports the master as {string.Join(", ", wrong)}", "the master should be up, without a failover",
                "Wait until a failover is over; otherwise check the master and the network to it");
        }
        var known = sentinel.Sentinels.Select(one => one.Id).ToHashSet();
        foreach (var other in set.Watching.Where(one => one.Id != sentinel.Id && !known.Contains(one.Id)))
        {
            yield return new Diagnostic("RI3508", Name(sentinel), $"it doesn't know sentinel {other.Endpoint}",
                "Sentinels can only agree with those that they know",
                "Check that both reach the same master with the right password: they find each other through it");
        }
    }

    private static IEnumerable<Diagnostic> Agreement(ObservedSet set)
    {
        var named = set.Watching.GroupBy(one => set.Identity(one.Master)).ToList();
        if (named.Count > 1)
        {
            var all = string.Join("; ", named.Select(group =>
                $"{group.First().Master} for {string.Join(", ", group.Select(one => one.Endpoint))}"));
            yield return new Diagnostic("RI3503", $"master \"{set.MasterName}\"", $"it is {all}",
                "clients of different Sentinels would write to different servers",
                "Wait until a failover is over; if it stays so, these are two sets with the same name");
        }
        var quorums = set.Watching.Select(one => one.Quorum).Distinct().Order().ToList();
        if (quorums.Count > 1)
        {
            yield return new Diagnostic("RI3505", $"master \"{set.MasterName}\"",
                $"its quorum is {string.Join(" and ", quorums)}", "all Sentinels should use the same one",
                "Set it with SENTINEL SET at each Sentinel");
        }
    }

    private static IEnumerable<Diagnostic> Count(ObservedSet set)
    {
        var count = set.Watching.Count();
        var where = $"master \"{set.MasterName}\"";
        if (count > 0 && (count < FewestSentinels || count % 2 == 0))
        {
            yield return new Diagnostic("RI3506", where, $"{Amounts.Count(count, "Sentinel")} watch it",
                count < FewestSentinels ? "no majority is left if one fails"
                    : "one fewer would tolerate as many failures",
                "Use an odd number of 3 or more", Severity.Warning);
        }
        var most = set.Watching.Select(one => one.Quorum).DefaultIfEmpty(0).Max();
        if (most > count && count > 0)
        {
            yield return new Diagnostic("RI3505", where, $"its quorum is {most} and {count} watch it",
                "no failover can start", "Start Sentinels, or lower the quorum with SENTINEL SET");
        }
    }

    private static IEnumerable<Diagnostic> Servers(ObservedSet set)
    {
        var masters = set.Answering.Where(one => one.IsMaster).ToList();
        if (set.Watching.Any() && masters.Count != 1)
        {
            yield return new Diagnostic("RI3504", $"master \"{set.MasterName}\"", masters.Count == 0
                ? "none of its servers is a master"
                : $"{string.Join(" and ", masters.Select(one => one.Endpoint))} are masters",
                "exactly one must accept writes",
                "Wait half a minute for Sentinel; otherwise find the server with the newest writes in the logs");
        }
        else if (masters.Count == 1 && set.Master is null && set.Watching.Any())
        {
            yield return new Diagnostic("RI3504", $"master \"{set.MasterName}\"",
                $"{masters[0].Endpoint} is the master, and the Sentinels report another", "clients ask the Sentinels",
                "Wait half a minute for Sentinel; otherwise check its log");
        }
        var gone = StaleInstances.Find(set).Where(one => !one.IsSentinel).Select(one => one.Endpoint).ToHashSet();
        foreach (var server in set.Servers.Where(one => one.Problem is not null && !gone.Contains(one.Endpoint)))
        {
            yield return new Diagnostic("RI3513", $"server {server.Endpoint}", server.Problem!.TrimEnd('.'),
                "the Sentinels expect it", "Check its pod, and the log of its agent");
        }
    }

    private static IEnumerable<Diagnostic> Replicas(ObservedSet set)
    {
        if (set.Master is not { } master)
            yield break;
        var replicas = set.Answering.Where(one => !one.IsMaster).ToList();
        if (replicas.Count == 0)
        {
            yield return new Diagnostic("RI3520", $"master \"{set.MasterName}\"", "no replica answers",
                "no replica could replace it", "Start a replica", Severity.Warning);
        }
        foreach (var replica in replicas.Where(one => !one.IsLinkUp || !one.IsReplicaOf(master)))
        {
            yield return new Diagnostic("RI3510", $"replica {replica.Endpoint}", replica.IsReplicaOf(master)
                ? "its link to the master is down" : $"it replicates {replica.Follows}",
                "it doesn't get new writes", "Check its log: password, network, or a copy that is still running");
        }
    }

    private static IEnumerable<Diagnostic> Stale(ObservedSet set)
    {
        foreach (var gone in StaleInstances.Find(set))
        {
            var verb = gone.KnownBy.Length == 1 ? "expects" : "expect";
            var what = $"it is gone, and {Amounts.List(gone.KnownBy, 5)} still {verb} it";
            yield return gone.IsSentinel
                ? new Diagnostic("RI3507", gone.ToString(), what, "the majority is counted over all known Sentinels",
                    "If it is declared, check its pod. Otherwise wait 2 minutes, until the agents make their Sentinels "
                    + "forget it")
                : new Diagnostic(StaleReplica, gone.ToString(), what,
                    "Sentinel would make any server at its address a replica",
                    "If it is declared, check its pod. Otherwise run up, which makes the Sentinels forget it");
        }
    }

    private static string Name(ObservedSentinel sentinel) => $"sentinel {sentinel.Endpoint}";
}
