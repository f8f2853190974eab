using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Decides where a run starts, from the markers of earlier runs.</summary>
public static class RingMoveStart
{
    /// <summary>
    /// Finds an earlier run of this move. The latest phase that any server has recorded is right, because all servers
    /// record a phase before anything is done that this phase allows.
    /// </summary>
    /// <param name="fingerprint">The fingerprint of this move.</param>
    /// <param name="marks">The servers' markers; null for none.</param>
    /// <param name="isUndo">Whether the move should be undone.</param>
    /// <param name="receivers">The indexes in <paramref name="marks"/> of the servers that get keys.</param>
    /// <exception cref="DiagnosticException">The run can't start.</exception>
    public static RingMoveBegun Decide(
        string fingerprint, ImmutableArray<(Member Server, RingMoveMarker? Mark)> marks, bool isUndo,
        IEnumerable<int> receivers)
    {
        var others = marks.Where(entry => entry.Mark is { } mark && mark.Fingerprint != fingerprint).ToList();
        if (others.Count > 0)
        {
            var refusals = others.GroupBy(other => other.Mark!.Fingerprint).Select(same =>
                TwemproxyErrors.ConflictingRecords.At(
                    "servers " + Amounts.List(same.Select(other => other.Server.Name)),
                    $"Another move is in progress on these servers ({same.Key}, "
                        + $"{Word(same.Max(other => other.Mark!.Phase))}).",
                    cause: "Each of two moves would treat the keys of the other as misplaced."));
            throw new DiagnosticException([.. refusals]);
        }
        var phase = marks.Max(entry => entry.Mark?.Phase ?? RingMovePhase.None);
        if (isUndo && phase == RingMovePhase.Switched)
        {
            var switched = marks.Where(entry => entry.Mark is { Phase: RingMovePhase.Switched });
            throw new DiagnosticException(TwemproxyErrors.AlreadySwitched.At(
                "servers " + Amounts.List(switched.Select(entry => entry.Server.Name))));
        }
        var ids = marks.Select(entry => entry.Mark?.Id).Distinct().ToList();
        // Each receiver records "stopping" before any server records "switched". A marker is saved and replicated in
        // order with the keys, so a receiver that is back at "copying" has also lost keys in a crash or a failover.
        var hasLostKeys = phase == RingMovePhase.Switched
            && receivers.Any(server => marks[server].Mark?.Phase == RingMovePhase.Copying);
        return new RingMoveBegun(phase, ids.Count == 1 && !hasLostKeys ? ids[0] : null);
    }

    /// <summary>
    /// The error for markers that disagree, so that it isn't known whether a key is a duplicate or the only copy.
    /// </summary>
    public static Diagnostic Doubt(ImmutableArray<(Member Server, RingMoveMarker? Mark)> marks)
    {
        var servers = marks.Where(entry => entry.Mark is not null)
            .GroupBy(entry => entry.Mark!.Phase, entry => entry.Server.Name)
            .Select(names => $"{Amounts.List(names)} ({Word(names.Key)})");
        return TwemproxyErrors.MoveRecordsDiffer.At(
            $"servers {string.Join(", ", servers)}", remedy: $"{DestructiveAdvice.DeleteKeysOfRing()}.");
    }

    /// <summary>
    /// Whether the keys leave a <see cref="Doubt"/> open, so that a run can't go on without deleting copies. Otherwise
    /// the keys show what is done, and a consent must not be used: the ring in use may point to a shard that has lost
    /// its keys, while their old shards still have them.
    /// </summary>
    public static bool HasDoubtfulCopies(RingLoad load, bool isUndo) =>
        load.MissedByOldRing > 0 && (isUndo || !load.IsMoved);

    /// <summary>
    /// The <see cref="Doubt"/> of a cancellation while proxies use the new ring. No consent allows that cancellation.
    /// </summary>
    public static Diagnostic TooLateToCancel(Diagnostic doubt) => doubt with
    {
        Cause = $"{doubt.Cause} The shards tell the proxies to use the new ring, so the move can't be cancelled.",
        Remedy = "Declare the new ring again, and run up to finish the move. Then you can change the ring back.",
    };

    /// <summary>Whether the stored ring is a move's new ring, and not its old ring; null if it is neither.</summary>
    public static bool? UsesNewRing(RingPool? stored, RingPool from, RingPool to)
    {
        if (stored is null)
            return null;
        if (RingChangePlanner.Same(stored, from))
            return false;
        return RingChangePlanner.Same(stored, to) ? true : null;
    }

    /// <summary>The name of a phase in messages.</summary>
    public static string Word(RingMovePhase phase) => phase switch
    {
        RingMovePhase.Copying => "copying",
        RingMovePhase.Stopping => "stopping",
        RingMovePhase.Switched => "switched",
        _ => "not started",
    };
}

/// <summary>An earlier run of a move, according to the servers' markers.</summary>
/// <param name="Phase">The latest phase that any server has recorded.</param>
/// <param name="Id">The id of the run if all servers have recorded the same one; otherwise null. A server may come back
/// from a crash without its markers, or with old markers. Then they don't show which of two copies is the original.
/// </param>
public sealed record RingMoveBegun(RingMovePhase Phase, string? Id)
{
    /// <summary>Whether some servers have markers that others don't confirm.</summary>
    public bool IsDoubtful => Id is null && Phase != RingMovePhase.None;
}
