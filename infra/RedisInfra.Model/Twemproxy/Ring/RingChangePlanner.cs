using System.Collections.Immutable;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>
/// Plans the steps from the servers' state to the declared ring. An interrupted move is finished, or cancelled if its
/// ring isn't declared any more and isn't in use yet.
/// </summary>
public static class RingChangePlanner
{
    /// <summary>Lists the steps; none if the declared ring is in use.</summary>
    /// <param name="where">The pool, for messages.</param>
    /// <param name="fence">The ring that the servers store; null if none does.</param>
    /// <param name="begun">The fingerprint of the move that the servers have recorded, if any: see
    /// <see cref="RingMoveText"/>.</param>
    /// <param name="phase">The phase of that move.</param>
    /// <param name="target">The declared ring.</param>
    /// <param name="fingerprint">Computes the fingerprint of a move.</param>
    /// <exception cref="DiagnosticException">The servers have recorded an unknown move.</exception>
    public static ImmutableArray<RingChangeStep> Plan(
        string where, RingFence? fence, string? begun, RingMovePhase phase, RingPool target,
        Func<RingPool, RingPool, string> fingerprint)
    {
        if (begun is null)
            return PlanWithoutBegunMove(fence, target);

        if (fence?.Other is not { } other)
            throw UnknownMove(where, begun);
        if (fingerprint(fence.Ring, other) == begun)
            return PlanAfterBegunMove(from: fence.Ring, to: other, phase, target);
        if (fingerprint(other, fence.Ring) == begun)
            return PlanAfterBegunMove(from: other, to: fence.Ring, phase, target);

        throw UnknownMove(where, begun);
    }

    /// <summary>
    /// Whether two rings place every key at the server with the same name, and have the same addresses.
    /// </summary>
    public static bool Same(RingPool first, RingPool second)
    {
        var placesKeysAlike = RingMoveText.Format(first, second) == RingMoveText.Format(first, first);
        return placesKeysAlike && SortedEndpoints(first).SequenceEqual(SortedEndpoints(second));
    }

    /// <summary>All rings whose servers a step needs.</summary>
    public static IEnumerable<RingPool> Rings(RingChangeStep step) => step switch
    {
        RingChangeStep.Move move => [move.From, move.To],
        RingChangeStep.GiveUp giveUp => [giveUp.From, giveUp.To],
        RingChangeStep.Serve serve => [serve.Ring],
        _ => [],
    };

    private static ImmutableArray<RingChangeStep> PlanWithoutBegunMove(RingFence? fence, RingPool target)
    {
        if (fence is null)
            return [new RingChangeStep.Serve(target)];

        var serve = new RingChangeStep.Serve(fence.Ring);
        if (Same(fence.Ring, target))
            return fence is { IsClosed: false, Other: null } ? [] : [serve];

        // A fence that is closed without the marker of a move is left from a cancellation that was interrupted.
        var move = new RingChangeStep.Move(fence.Ring, target);
        return fence.IsClosed ? [serve, move] : [move];
    }

    private static ImmutableArray<RingChangeStep> PlanAfterBegunMove(
        RingPool from, RingPool to, RingMovePhase phase, RingPool target)
    {
        var mustFinish = phase == RingMovePhase.Switched || Same(to, target);
        RingChangeStep first = mustFinish ? new RingChangeStep.Move(from, to) : new RingChangeStep.GiveUp(from, to);
        var served = mustFinish ? to : from;
        return Same(served, target) ? [first] : [first, new RingChangeStep.Move(served, target)];
    }

    private static IEnumerable<string> SortedEndpoints(RingPool ring) =>
        ring.Servers.Select(server => server.Endpoint).Order(StringComparer.Ordinal);

    private static DiagnosticException UnknownMove(string where, string begun) =>
        new(TwemproxyErrors.ConflictingRecords.At(
            where,
            $"The shards have the record of a move ({begun}) that this deployment didn't start.",
            cause: "Its details aren't known here, and two moves at once would lose keys."));
}

/// <summary>A step from the ring in use to the declared one.</summary>
public abstract record RingChangeStep
{
    private RingChangeStep()
    {
    }

    /// <summary>Move keys from their places in one ring to those in the other, and switch the proxies.</summary>
    public sealed record Move(RingPool From, RingPool To) : RingChangeStep;

    /// <summary>Cancel a move that hasn't switched yet: copies are deleted, and the old ring stays in use.</summary>
    public sealed record GiveUp(RingPool From, RingPool To) : RingChangeStep;

    /// <summary>Allow proxies to use a ring; no key moves.</summary>
    public sealed record Serve(RingPool Ring) : RingChangeStep;
}
