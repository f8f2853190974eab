using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>
/// Refuses to change a set if its servers or Sentinels belong to another set, or if keys could be lost.
/// </summary>
internal static class SentinelSetRefusals
{
    public static IEnumerable<Diagnostic> Find(SentinelSetView view) =>
    [
        .. Denied(view.Observation), .. ForeignSentinels(view), .. Undeclared(view), .. ForeignReplicas(view),
        .. SeveralMasters(view),
    ];

    /// <summary>Reports refused passwords: waiting doesn't help.</summary>
    public static IEnumerable<Diagnostic> Denied(ObservedSet observed)
    {
        foreach (var sentinel in observed.Sentinels.Where(sentinel => sentinel.IsDenied))
            yield return AccessDenied("sentinel", sentinel.Endpoint, sentinel.Problem);
        foreach (var server in observed.Servers.Where(server => server.IsDenied))
            yield return AccessDenied("server", server.Endpoint, server.Problem);
    }

    private static Diagnostic AccessDenied(string kind, string endpoint, string? problem) =>
        ServerErrors.AccessDenied.At(
            $"{kind} {endpoint}", $"The {kind} answers: {problem?.TrimEnd('.')}.",
            remedy: "Declare its user and password.");

    private static IEnumerable<Diagnostic> ForeignSentinels(SentinelSetView view)
    {
        var areAllThere = view.Members.Length == view.Declared.Members.Length;
        foreach (var sentinel in view.Watching.Where(sentinel => IsUndeclared(view, sentinel.Master)))
        {
            if (sentinel.Replicas.Any(replica => view.IsOurs(replica.Endpoint)))
                continue; // the same set: see Undeclared
            if (!areAllThere && !view.Observation.AnswersAt(sentinel.Master))
                continue; // it may be a declared server's old address
            yield return SentinelErrors.NameInUse.At(
                $"sentinel {sentinel.Endpoint}",
                $"This Sentinel monitors another set, whose master \"{view.Declared.MasterName}\" is "
                    + $"{sentinel.Master}.");
        }
    }

    private static IEnumerable<Diagnostic> Undeclared(SentinelSetView view)
    {
        var sentinels = view.Sentinels.Concat(view.LeavingSentinels).Select(sentinel => sentinel.Id).ToHashSet();
        foreach (var sentinel in view.Observation.Watching.Where(sentinel => !sentinels.Contains(sentinel.Id)))
        {
            yield return SentinelErrors.Undeclared.At(
                $"sentinel {sentinel.Endpoint}",
                "This Sentinel monitors the set, but isn't declared.",
                cause: "It counts for the majority.",
                remedy: "Declare it, or run SENTINEL REMOVE there and stop it.");
        }
        var undeclaredServers = view.Observation.Answering.Where(server => IsUndeclared(view, server.Endpoint));
        foreach (var server in undeclaredServers.Where(server => IsInSet(view, server)))
        {
            yield return SentinelErrors.Undeclared.At(
                $"server {server.Endpoint}",
                $"This server is {(server.IsMaster ? "the master" : "a replica")} of the set, but isn't declared.",
                cause: "The Sentinels may promote it.",
                remedy: "Declare it, or stop it and let the Sentinels forget it.");
        }
    }

    private static bool IsUndeclared(SentinelSetView view, string endpoint) =>
        !view.IsOurs(endpoint) && !view.IsLeaving(endpoint);

    /// <summary>Whether the server is the set's master, or a known replica of a declared master.</summary>
    private static bool IsInSet(SentinelSetView view, ObservedServer server)
    {
        if (view.Observation.Master is not { } master)
            return false;
        if (server.RunId == master.RunId)
            return true;

        return view.IsKnown(server) && view.IsOurs(master.Endpoint) && view.Follows(server, master);
    }

    private static IEnumerable<Diagnostic> ForeignReplicas(SentinelSetView view)
    {
        foreach (var replica in view.Members.Where(member => !member.IsMaster))
        {
            if (!IsUndeclared(view, replica.Follows) || !FollowsOtherSet(view, replica))
                continue;

            yield return ServerErrors.UnexpectedKeys.At(
                $"server {replica.Endpoint}",
                $"This server replicates {replica.Follows}, which isn't declared.",
                cause: "It has the data of another set.",
                remedy: "Declare that server, or detach this one with REPLICAOF NO ONE. It can only join without keys. "
                    + $"{DestructiveAdvice.EmptyServer(replica.Endpoint, Evidence.None)}.");
        }
    }

    /// <summary>
    /// Whether a server replicates a master of another set. A master that the Sentinels know is reported as undeclared
    /// instead, and a master that is gone may have been part of this set.
    /// </summary>
    private static bool FollowsOtherSet(SentinelSetView view, ObservedServer server)
    {
        var followed = view.Observation.Answering.FirstOrDefault(
            other => other.RunId == view.Observation.Identity(server.Follows));
        return followed is not null && !view.IsKnown(followed);
    }

    /// <summary>Reports several masters with keys, of which only one could keep them.</summary>
    private static IEnumerable<Diagnostic> SeveralMasters(SentinelSetView view)
    {
        var isWatched = view.Observation.Watching.Any();
        var masters = view.Members.Where(server => server.IsMaster && server.Keys > 0
            && !(isWatched && view.IsKnown(server))).ToList();
        if (masters.Count > (isWatched ? 0 : 1))
        {
            var names = string.Join(" and ", masters.Select(
                server => $"{server.Endpoint} with {Amounts.Count(server.Keys, "key")}"));
            yield return ServerErrors.UnexpectedKeys.At(
                view.Declared.Where,
                isWatched ? $"No Sentinel knows these masters: {names}." : $"Several servers are masters: {names}.",
                cause: "A master that becomes a replica loses its keys.",
                remedy: "Only one master can keep its keys. "
                    + $"{DestructiveAdvice.EmptyServer("these masters", Evidence.None)}.");
        }
    }
}
