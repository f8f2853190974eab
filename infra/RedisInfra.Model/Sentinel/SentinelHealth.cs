using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel;

/// <summary>Checks the state of a set: its Sentinels, master and replicas.</summary>
public static class SentinelHealth
{
    private const int MinSentinels = 3;

    /// <summary>A peer that is silent for longer has left a ping unanswered for a whole second.</summary>
    private static readonly TimeSpan s_maxSilence = TimeSpan.FromSeconds(2);

    /// <summary>Lists all findings, warnings included; empty if there are none.</summary>
    public static ImmutableArray<Diagnostic> Check(ObservedSet set) =>
    [
        .. Sentinels(set), .. Agreement(set), .. Count(set), .. Servers(set), .. Replicas(set), .. Stale(set),
    ];

    /// <summary>
    /// Whether a finding leaves it uncertain which server is the master: then nothing may be changed.
    /// </summary>
    public static bool IsUnclear(Diagnostic finding) =>
        finding.Is(SentinelErrors.NotMonitoring) || finding.Is(SentinelErrors.MasterDisputed)
        || finding.Is(SentinelErrors.NoSingleMaster) || finding.Is(SentinelErrors.NoQuorum);

    private static IEnumerable<Diagnostic> Sentinels(ObservedSet set)
    {
        var stale = StaleInstances.Find(set).Select(instance => instance.Endpoint).ToHashSet();
        foreach (var sentinel in set.Sentinels)
        {
            if (sentinel.Problem is { } problem)
            {
                if (stale.Contains(sentinel.Endpoint))
                    continue;
                yield return ServerErrors.Unreachable.At(
                    Name(sentinel), $"This Sentinel is unreachable: {problem.TrimEnd('.')}.");
            }
            else if (!sentinel.IsWatching)
            {
                yield return SentinelErrors.NotMonitoring.At(
                    Name(sentinel),
                    $"This Sentinel doesn't monitor \"{set.MasterName}\".",
                    remedy: $"{DestructiveAdvice.DeletePod("its pod", Evidence.Sentinel)}.");
            }
            else
            {
                foreach (var finding in CheckSentinel(set, sentinel))
                    yield return finding;
            }
        }
    }

    private static IEnumerable<Diagnostic> CheckSentinel(ObservedSet set, ObservedSentinel sentinel)
    {
        if (sentinel.QuorumProblem is { } problem)
        {
            yield return SentinelErrors.NoQuorum.At(
                Name(sentinel),
                $"This Sentinel reports: {problem.TrimEnd('.')}.",
                remedy: "Start the Sentinels that don't run. If all run, this one knows others that don't exist: check "
                    + $"which users may run PUBLISH at the Sentinels. {DestructiveAdvice.ResetSentinels()}.");
        }
        else if (!HearsEnoughPeers(sentinel))
        {
            yield return SentinelErrors.NoQuorum.At(
                Name(sentinel),
                "Too few of the other Sentinels answer this Sentinel's pings.",
                remedy: "If they have just restarted, wait 15 s, until it connects to their new addresses. Otherwise, "
                    + "check their pods and the network.");
        }
        var wrong = sentinel.MasterFlags.Where(flag => flag is not "master").ToList();
        if (wrong.Count > 0)
        {
            yield return SentinelErrors.MasterDisputed.At(
                Name(sentinel),
                $"This Sentinel reports the master as {string.Join(", ", wrong)}.",
                remedy: "Wait until the failover is over. If the error remains, check the master and the network.");
        }
        var known = sentinel.Sentinels.Select(peer => peer.Id).ToHashSet();
        foreach (var other in set.Watching.Where(peer => peer.Id != sentinel.Id && !known.Contains(peer.Id)))
        {
            yield return SentinelErrors.PeerUnknown.At(
                Name(sentinel),
                $"This Sentinel doesn't know the Sentinel {other.Endpoint}.",
                cause: "Sentinels find each other through the master, and only vote with those that they know.");
        }
    }

    /// <summary>
    /// CKQUORUM counts a silent peer until down-after-milliseconds have passed. But after a peer's pod was replaced, a
    /// Sentinel may dial the old address for 15 s, so CKQUORUM can pass just after a rollout and fail moments later.
    /// </summary>
    private static bool HearsEnoughPeers(ObservedSentinel sentinel)
    {
        var voters = 1 + sentinel.Sentinels.Length;
        var silent = sentinel.Sentinels.Count(peer => peer.Silence > s_maxSilence);
        var needed = Math.Max(sentinel.Quorum, (voters / 2) + 1);
        return silent == 0 || voters - silent >= needed;
    }

    private static IEnumerable<Diagnostic> Agreement(ObservedSet set)
    {
        var named = set.Watching.GroupBy(sentinel => set.Identity(sentinel.Master)).ToList();
        if (named.Count > 1)
        {
            var opinions = string.Join("; ", named.Select(group =>
                $"{group.First().Master} for {string.Join(", ", group.Select(sentinel => sentinel.Endpoint))}"));
            yield return SentinelErrors.MasterDisputed.At(
                $"master \"{set.MasterName}\"",
                $"The Sentinels name different masters: {opinions}.",
                cause: "Their clients would write to different servers.",
                remedy: "Wait until the failover is over. If the error remains, two sets have the same name.");
        }
        var quorums = set.Watching.Select(sentinel => sentinel.Quorum).Distinct().Order().ToList();
        if (quorums.Count > 1)
        {
            yield return SentinelErrors.WrongQuorum.At(
                $"master \"{set.MasterName}\"", $"The Sentinels have the quorums {string.Join(" and ", quorums)}.");
        }
    }

    private static IEnumerable<Diagnostic> Count(ObservedSet set)
    {
        var count = set.Watching.Count();
        var where = $"master \"{set.MasterName}\"";
        if (count > 0 && (count < MinSentinels || count % 2 == 0))
        {
            yield return SentinelErrors.FewSentinels.At(
                where, $"It is monitored by {Amounts.Count(count, "Sentinel")}.");
        }

        var highestQuorum = set.Watching.Select(sentinel => sentinel.Quorum).DefaultIfEmpty(0).Max();
        if (highestQuorum > count && count > 0)
        {
            yield return SentinelErrors.WrongQuorum.At(
                where,
                $"The quorum is {highestQuorum}, and the set has only {Amounts.Count(count, "Sentinel")}.",
                cause: "No failover can start.",
                remedy: "Start more Sentinels, or decrease the quorum with SENTINEL SET.");
        }
    }

    private static IEnumerable<Diagnostic> Servers(ObservedSet set)
    {
        var masters = set.Answering.Where(server => server.IsMaster).ToList();
        if (set.Watching.Any() && masters.Count != 1)
        {
            var text = masters.Count == 0
                ? "No server is a master."
                : $"{string.Join(" and ", masters.Select(server => server.Endpoint))} are masters.";
            yield return SentinelErrors.NoSingleMaster.At($"master \"{set.MasterName}\"", text);
        }
        else if (masters.Count == 1 && set.Master is null && set.Watching.Any())
        {
            yield return SentinelErrors.NoSingleMaster.At(
                $"master \"{set.MasterName}\"",
                $"{masters[0].Endpoint} is the master, but the Sentinels name another server.");
        }
        var gone = StaleInstances.Find(set).Where(stale => !stale.IsSentinel).Select(stale => stale.Endpoint);
        var goneEndpoints = gone.ToHashSet();
        var unreachable = set.Servers.Where(server => server.Problem is not null);
        foreach (var server in unreachable.Where(server => !goneEndpoints.Contains(server.Endpoint)))
        {
            yield return ServerErrors.Unreachable.At(
                $"server {server.Endpoint}", $"This server is unreachable: {server.Problem!.TrimEnd('.')}.");
        }
    }

    private static IEnumerable<Diagnostic> Replicas(ObservedSet set)
    {
        if (set.Master is not { } master)
            yield break;
        var replicas = set.Answering.Where(server => !server.IsMaster).ToList();
        if (replicas.Count == 0)
        {
            yield return ServerErrors.LittleRedundancy.At(
                $"master \"{set.MasterName}\"",
                "No replica answers.",
                cause: "No server could replace the master.",
                remedy: "Start a replica.");
        }
        foreach (var replica in replicas.Where(server => !server.IsLinkUp || !server.IsReplicaOf(master)))
        {
            var text = replica.IsReplicaOf(master)
                ? "The link to the master is down."
                : $"This server replicates {replica.Follows} instead of the master.";
            yield return SentinelErrors.ReplicaNotLinked.At($"replica {replica.Endpoint}", text);
        }
    }

    private static IEnumerable<Diagnostic> Stale(ObservedSet set)
    {
        foreach (var gone in StaleInstances.Find(set))
        {
            var error = gone.IsSentinel ? SentinelErrors.StaleSentinel : SentinelErrors.StaleReplica;
            yield return error.At(gone.ToString(), $"It is gone, but still known to {Amounts.List(gone.KnownBy, 5)}.");
        }
    }

    private static string Name(ObservedSentinel sentinel) => $"sentinel {sentinel.Endpoint}";
}
