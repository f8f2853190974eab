using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>
/// A kept flush is data: for a day, it can be the only copy of some keys. Each step that erases the files of members
/// asks this class, even if their servers are empty. Pure.
/// </summary>
public static class KeptFlushes
{
    private const string Undo = "redisinfra restore NAME --before-flush";

    /// <summary>The losses that no member could undo after these pods have lost their files.</summary>
    /// <param name="members">The flushes of all members; null for a member that hasn't answered.</param>
    public static List<FlushLoss> LostWith(
        IReadOnlyCollection<string> erased, IEnumerable<(string Pod, IReadOnlyList<NotedFlush>? Flushes)> members)
    {
        var kept = from member in members
                   from flush in member.Flushes ?? []
                   where flush.IsKept()
                   select new PodFlush(member.Pod, flush);
        return FlushLoss.Group(kept).FindAll(loss => loss.Notes.All(note => erased.Contains(note.Pod)));
    }

    /// <summary>The risk of a step that would lose these copies; null if there are none.</summary>
    /// <param name="subject">The deployment in messages.</param>
    public static Risk? RiskOf(string subject, IReadOnlyCollection<FlushLoss> lost) =>
        lost.Count == 0 ? null : Describe(subject, lost, $"If the flush was an accident, first run {Undo}.");

    /// <summary>
    /// The risks of a scale-in, each with the consent that allows it. There is one for each database, and it doesn't
    /// depend on the flushes, so an application that keeps flushing can't block the scale-in.
    /// </summary>
    /// <param name="allowed">The argument AllowDataLoss.</param>
    /// <param name="leavingUids">The UIDs of the pods that leave, so that a code allows no later scale-in.</param>
    public static IEnumerable<(Risk Risk, Consent Consent)> OfScaleIn(
        string subject, IEnumerable<FlushLoss> lost, string allowed, IEnumerable<string> leavingUids) =>
        from loss in lost
        group loss by loss.Database into ofDatabase
        let change = Consent.Next($"{ofDatabase.Key}", leavingUids.Order(StringComparer.Ordinal))
        let advice = $"If the flush was an accident, declare the previous size, run up, and run {Undo}."
        select (Describe(subject, [.. ofDatabase], advice), new Consent(allowed, change));

    private static Risk Describe(string subject, IReadOnlyCollection<FlushLoss> lost, string adviceForAccident)
    {
        var pods = Amounts.List(lost.SelectMany(loss => loss.Notes).Select(note => note.Pod).Distinct());
        var flushes = Amounts.Clauses(lost.Select(loss => loss.Best.Flush.Describe()).Distinct(), Amounts.MaxNamed);
        var finding = SharedErrors.Flushed.At(
            subject, $"The files of {pods} would be erased, and no other member can undo this: {flushes}.",
            remedy: $"{adviceForAccident} If it wasn't, run redisinfra restore NAME --forget-flush.");
        return new(RiskKind.Loss, finding) { Loss = "the keys from before a flush" };
    }
}
