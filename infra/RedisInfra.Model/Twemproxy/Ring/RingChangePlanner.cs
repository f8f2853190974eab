using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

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
    /// <param name="begun">The fingerprint of the move that the servers have noted, if any: see
    /// <see cref="RingMoveText"/>.</param>
    /// <param name="phase">The phase of that move.</param>
    /// <param name="target">The declared ring.</param>
    /// <param name="fingerprint">Computes the fingerprint of a move.</param>
    /// <exception cref="DiagnosticException">The servers have noted an unknown move.</exception>
    public static ImmutableArray<RingChangeStep> Plan(
        string where, RingFence? fence, string? begun, RingMovePhase phase, RingPool target,
        Func<RingPool, RingPool, string> fingerprint)
    {
        if (begun is null)
        {
            if (fence is null)
                return [new RingChangeStep.Serve(target)];
            var isThere = Same(fence.Ring, target);
            if (isThere && fence is { IsClosed: false, Other: null })
                return [];
            // Closed without a note: cancelling a move was interrupted.
            ImmutableArray<RingChangeStep> open =
                fence.IsClosed || isThere ? [new RingChangeStep.Serve(fence.Ring)] : [];
            return isThere ? open : open.Add(new RingChangeStep.Move(fence.Ring, target));
        }

        if (fence?.Other is not { } other)
            throw Stranger(where, begun);
        var (from, to) = fingerprint(fence.Ring, other) == begun ? (fence.Ring, other)
            : fingerprint(other, fence.Ring) == begun ? (other, fence.Ring) : throw Stranger(where, begun);
        RingChangeStep first = phase == RingMovePhase.Switched || Same(to, target)
            ? new RingChangeStep.Move(from, to) : new RingChangeStep.GiveUp(from, to);
        var served = first is RingChangeStep.Move ? to : from;
        return Same(served, target) ? [first] : [first, new RingChangeStep.Move(served, target)];
    }

    /// <summary>Whether two rings place every key at the server with the same name, whatever its address.</summary>
    public static bool Same(RingPool one, RingPool other) =>
        RingMoveText.Format(one, other) == RingMoveText.Format(one, one)
        && one.Servers.Select(server => server.Endpoint).Order(StringComparer.Ordinal)
            .SequenceEqual(other.Servers.Select(server => server.Endpoint).Order(StringComparer.Ordinal));

    /// <summary>All rings whose servers a step needs.</summary>
    public static IEnumerable<RingPool> Rings(RingChangeStep step) => step switch
    {
        RingChangeStep.Move move => [move.From, move.To],
        RingChangeStep.GiveUp up => [up.From, up.To],
        RingChangeStep.Serve serve => [serve.Ring],
        _ => [],
    };

    private static DiagnosticException Stranger(string where, string begun) =>
        new(TwemproxyErrors.ConflictingRecords.At(
            where,
            $"The shards have the record of a move ({begun}) that this deployment didn't start.",
            cause: "Its details aren't known here, and two moves at once would lose keys."));
}
