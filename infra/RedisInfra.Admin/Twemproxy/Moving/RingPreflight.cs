using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Checks the servers before anything is changed.</summary>
/// <param name="usesNewRing">See <see cref="RingMover.UsesNewRing"/>.</param>
internal sealed class RingPreflight(RingContext context, bool? usesNewRing)
{
    /// <summary>Returns whether the move is already done; refuses an unsafe one.</summary>
    /// <param name="isResumed">Whether an earlier run of this move has already checked the keys.</param>
    /// <param name="doubt">The finding if it is uncertain whether there was an earlier run; else null.</param>
    /// <exception cref="DiagnosticException">Contains all reasons for a refusal.</exception>
    public async Task<bool> IsDoneAsync(bool isResumed, Diagnostic? doubt, CancellationToken cancellationToken)
    {
        var infos = await RingReader.ReadInfosAsync(context.Nodes, context.Members, cancellationToken);
        var load = await RingReader.ReadAsync(context.Nodes, context.Change, cancellationToken);
        context.Tally.Total = load.Moves.Values.Sum();
        // While proxies use the old ring, keys that only look as if they had moved are misplaced keys.
        var mayBeDone = doubt is not null || usesNewRing != false;
        if (!isResumed && mayBeDone && load.IsMoved)
            return true;
        if (context.Options.Mode == RingMoveMode.Cache)
            return false;
        if (doubt is not null && RingMoveStart.HasDoubtfulCopies(load, isUndo: false))
            throw new DiagnosticException(RefusalOf(doubt));

        var servers = context.Members.Zip(infos, RingMoveServer.From);
        var refusals = RingMoveRules.Refusals(context.Change, [.. servers], isResumed ? null : load);
        var loss = isResumed ? null : RingLosses.MisplacedKeys(context.Where, context.Change, load);
        if (loss is not null && context.Options.Consent.Refusal(loss) is { } lacksConsent)
            refusals = refusals.Add(lacksConsent);
        if (!refusals.IsEmpty)
            throw new DiagnosticException(refusals);
        if (loss is not null)
            context.Options.Report?.Invoke($"deleting {loss.Loss}");
        return false;
    }

    /// <exception cref="DiagnosticException">There are keys where the old ring doesn't place them.</exception>
    public async Task RefuseDoubtfulUndoAsync(Diagnostic doubt, CancellationToken cancellationToken)
    {
        var load = await RingReader.ReadAsync(context.Nodes, context.Change, cancellationToken);
        var refusal = usesNewRing is true ? RingMoveStart.TooLateToCancel(doubt) : RefusalOf(doubt);
        if (RingMoveStart.HasDoubtfulCopies(load, isUndo: true))
            throw new DiagnosticException(refusal);
    }

    /// <summary>Adds the consent code, if it is known which copies the consent would keep.</summary>
    private Diagnostic RefusalOf(Diagnostic doubt) => usesNewRing is { } isSwitched
        ? context.Options.Consent.Refusal(RingLosses.DoubtfulCopies(doubt, isSwitched)) ?? doubt
        : doubt;
}
