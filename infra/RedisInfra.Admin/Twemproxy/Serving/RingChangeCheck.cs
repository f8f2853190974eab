using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>
/// Predicts what <see cref="RingSwitchover"/> would do, refuse and lose. It changes nothing, and only asks the servers
/// that exist.
/// </summary>
/// <param name="where">The pool, for messages.</param>
/// <param name="view">The servers' state.</param>
public sealed class RingChangeCheck(INodes nodes, string where, RingView view)
{
    /// <summary>Reviews a move, or the cancellation of a move.</summary>
    /// <param name="step">One of the view's steps.</param>
    /// <exception cref="DiagnosticException">A server doesn't answer.</exception>
    public async Task<RingVerdict> CheckAsync(
        RingChangeStep step, RingMoveMode mode, RingMoveTiming timing, CancellationToken cancellationToken)
    {
        var rings = RingChangePlanner.Rings(step).ToList();
        var (from, to) = (rings[0], rings[^1]);
        var copiesKeys = mode == RingMoveMode.Exact;

        var change = RingChange.Between(from, to);
        var maxMemory = timing.IsAfterRollout ? timing.DeclaredMaxMemory : (long?)null;
        var load = await RingReader.ReadAsync(
            nodes, change, cancellationToken, view.ExistingServerNames.Contains, maxMemory);
        if (!copiesKeys || change.Shares().IsEmpty)
            return new RingVerdict(RingPlanner.Plan(from, to, load));

        // Misplaced keys are reported as a loss, so the plan needs no warning about them.
        var withoutMisplaced = load with { Misplaced = MisplacedKeySample.NoneAt(load.Keys.Length) };
        var verdict = new RingVerdict(RingPlanner.Plan(from, to, withoutMisplaced));
        if (view.Phase != RingMovePhase.None)
        {
            // Copies distort the numbers of a later step, which is only checked when it begins.
            if (step != view.Steps[0])
                return verdict;
            return await CheckBegunAsync(verdict, change, load, cancellationToken);
        }

        ImmutableArray<Member> existing =
            [.. change.Members.Where(member => view.ExistingServerNames.Contains(member.Name))];
        var infos = await RingReader.ReadInfosAsync(nodes, existing, cancellationToken);
        return verdict with
        {
            Refusals = RingMoveRules.Predict(change, [.. existing.Zip(infos, RingMoveServer.From)], load, timing),
            Losses = RingLosses.MisplacedKeys(where, change, load) is { } loss ? [loss] : [],
        };
    }

    private async Task<RingVerdict> CheckBegunAsync(
        RingVerdict verdict, RingChange change, RingLoad load, CancellationToken cancellationToken)
    {
        var losses = ImmutableArray.CreateBuilder<Risk>();
        var (from, to) = (change.OldRing.Pool, change.NewRing.Pool);
        var markers = await RingMarkers.ReadAsync(nodes, change.Members, cancellationToken);
        var receivers = change.Shares().Select(share => share.Desired);
        var begun = RingMoveStart.Decide(RingMover.FingerprintOf(from, to), markers, isUndo: false, receivers);
        var isUndo = view.Steps[0] is RingChangeStep.GiveUp;
        var hasDoubtfulCopies = begun.IsDoubtful && RingMoveStart.HasDoubtfulCopies(load, isUndo);
        if (hasDoubtfulCopies && RingMoveStart.UsesNewRing(view.StoredRing, from, to) is { } usesNewRing)
        {
            var doubt = RingMoveStart.Doubt(markers);
            if (isUndo && usesNewRing)
                verdict = verdict with { Refusals = [RingMoveStart.TooLateToCancel(doubt)] };
            else
                losses.Add(RingLosses.DoubtfulCopies(doubt, usesNewRing));
        }

        // A cancellation leaves misplaced keys where they are.
        if (view.Steps.OfType<RingChangeStep.Move>().Any() && RingLosses.Strays(where, change, load) is { } strays)
            losses.Add(strays);
        return verdict with { Losses = losses.ToImmutable() };
    }
}
