using System.Collections.Immutable;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>The state of a pool's servers, and the steps to the declared ring.</summary>
/// <param name="Phase">The phase of an unfinished move.</param>
/// <param name="Steps">The steps to take.</param>
public sealed record RingView(RingMovePhase Phase, ImmutableArray<RingChangeStep> Steps)
{
    /// <summary>The names of the servers that exist, and so may hold keys.</summary>
    public ImmutableHashSet<string> ExistingServerNames { get; init; } = [];

    /// <summary>The existing servers of the declared ring and of the ring that was declared before.</summary>
    public ImmutableArray<RingServer> KnownServers { get; init; } = [];

    /// <summary>The ring that the servers give to proxies; null if no server stores a ring.</summary>
    public RingPool? StoredRing { get; init; }

    /// <summary>
    /// A digest of the steps, as a preview shows them: their kinds and rings. It includes neither the progress of a
    /// killed run nor the number of keys.
    /// </summary>
    public string Fingerprint => string.Join('+', Steps.Select(step =>
    {
        var rings = RingChangePlanner.Rings(step).ToList();
        return $"{step.GetType().Name}:{RingMover.FingerprintOf(rings[0], rings[^1])}";
    }));

    /// <summary>
    /// Whether a move or its cancellation was interrupted. The steps must then get to run, even if a later step would
    /// be refused, because only a run lets stopped proxies serve again.
    /// </summary>
    public bool IsInterrupted => Phase != RingMovePhase.None || Steps is [RingChangeStep.Serve, RingChangeStep.Move];

    /// <summary>Whether a declared server lacks the newest fence, for example after it has lost its disk.</summary>
    public bool LacksFences { get; init; }

    /// <summary>Whether a run would change anything.</summary>
    public bool HasWork => !Steps.IsEmpty || LacksFences;

    /// <summary>Whether all servers exist that the steps need.</summary>
    public bool CanBegin => Steps.SelectMany(RingChangePlanner.Rings).SelectMany(ring => ring.Servers)
        .All(server => ExistingServerNames.Contains(server.Name));
}
