using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Refuses to change a set that is another one, or whose keys could be lost.</summary>
internal static class SentinelSetRefusals
{
    public static IEnumerable<Diagnostic> Find(SentinelSetView view) =>
        [.. Denied(view.Seen), .. Foreign(view), .. Undeclared(view), .. Strangers(view), .. Masters(view)];

    /// <summary>Reports refused passwords: waiting doesn't help.</summary>
    public static IEnumerable<Diagnostic> Denied(ObservedSet seen)
    {
        var all = seen.Sentinels.Where(one => one.IsDenied).Select(one => ("sentinel", one.Endpoint, one.Problem))
            .Concat(seen.Servers.Where(one => one.IsDenied).Select(one => ("server", one.Endpoint, one.Problem)));
        foreach (var (what, endpoint, problem) in all)
        {
            yield return ServerErrors.AccessDenied.At(
                $"{what} {endpoint}",
                $"The {what} answers: {problem?.TrimEnd('.')}.",
                remedy: "Declare its user and password.");
        }
    }

    private static IEnumerable<Diagnostic> Foreign(SentinelSetView view)
    {
        var areAllThere = view.Members.Length == view.Declared.Members.Length;
        foreach (var one in view.Watching.Where(one => !view.IsOurs(one.Master) && !view.IsLeaving(one.Master)))
        {
            if (one.Replicas.Any(replica => view.IsOurs(replica.Endpoint)))
                continue; // the same set: see Undeclared
            if (!areAllThere && !view.Seen.AnswersAt(one.Master))
                continue; // it may be a declared server's old address
            yield return SentinelErrors.NameInUse.At(
                $"sentinel {one.Endpoint}",
                $"This Sentinel monitors another set, whose master \"{view.Declared.MasterName}\" is {one.Master}.");
        }
    }

    private static IEnumerable<Diagnostic> Undeclared(SentinelSetView view)
    {
        var sentinels = view.Sentinels.Concat(view.LeavingSentinels).Select(one => one.Id).ToHashSet();
        foreach (var one in view.Seen.Watching.Where(one => !sentinels.Contains(one.Id)))
        {
            yield return SentinelErrors.Undeclared.At(
                $"sentinel {one.Endpoint}",
                "This Sentinel monitors the set, but isn't declared.",
                cause: "It counts for the majority.",
                remedy: "Declare it, or run SENTINEL REMOVE there and stop it.");
        }
        var master = view.Seen.Master;
        foreach (var one in view.Seen.Answering.Where(one => !view.IsOurs(one.Endpoint)
            && !view.IsLeaving(one.Endpoint) && (one.RunId == master?.RunId || IsPart(view, one, master))))
        {
            yield return SentinelErrors.Undeclared.At(
                $"server {one.Endpoint}",
                $"This server is {(one.IsMaster ? "the master" : "a replica")} of the set, but isn't declared.",
                cause: "The Sentinels may promote it.",
                remedy: "Declare it, or stop it and let the Sentinels forget it.");
        }
    }

    private static bool IsPart(SentinelSetView view, ObservedServer one, ObservedServer? master) => view.IsKnown(one)
        && master is not null && view.IsOurs(master.Endpoint) && view.Follows(one, master);

    private static IEnumerable<Diagnostic> Strangers(SentinelSetView view) =>
        from one in view.Members
        where !one.IsMaster && !view.IsOurs(one.Follows) && !view.IsLeaving(one.Follows) && IsOther(view, one)
        select SentinelErrors.ReplicaOfAnotherSet.At(
            $"server {one.Endpoint}",
            $"This server replicates {one.Follows}, which isn't declared.",
            remedy: "Declare that server, or detach this one with REPLICAOF NO ONE. It can only join without keys. "
                + $"{DestructiveAdvice.EmptyServer(one.Endpoint, Evidence.None)}.");

    /// <summary>
    /// Whether a server replicates one of another set. If Sentinels know that one, it is reported as undeclared; if it
    /// is gone, it may have been part of this set.
    /// </summary>
    private static bool IsOther(SentinelSetView view, ObservedServer one)
    {
        var followed = view.Seen.Answering.FirstOrDefault(other => other.RunId == view.Seen.Identity(one.Follows));
        return followed is not null && !view.IsKnown(followed);
    }

    /// <summary>Reports several masters with keys, of which only one could keep them.</summary>
    private static IEnumerable<Diagnostic> Masters(SentinelSetView view)
    {
        var isWatched = view.Seen.Watching.Any();
        var masters = view.Members.Where(one => one.IsMaster && one.Keys > 0
            && !(isWatched && view.IsKnown(one))).ToList();
        if (masters.Count > (isWatched ? 0 : 1))
        {
            var all = string.Join(" and ", masters.Select(
                one => $"{one.Endpoint} with {Amounts.Count(one.Keys, "key")}"));
            yield return SentinelErrors.SeveralMastersHaveKeys.At(
                view.Declared.Where,
                isWatched ? $"No Sentinel knows these masters: {all}." : $"Several servers are masters: {all}.",
                remedy: "Only one master can keep its keys. "
                    + $"{DestructiveAdvice.EmptyServer("these masters", Evidence.None)}.");
        }
    }
}
