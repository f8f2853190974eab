using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The common state of a run.</summary>
/// <param name="Nodes">The servers, with exclusive access.</param>
internal sealed record RingContext(INodes Nodes, RingChange Change, RingMoveOptions Options, RingTally Tally)
{
    /// <summary>Servers of both rings.</summary>
    public ImmutableArray<Member> Members => Change.Members;

    /// <summary>The pool, for messages.</summary>
    public string Where => $"pool \"{Change.NewRing.Pool.Name}\"";

    /// <summary>Whether the run may delete keys that neither ring places on their server.</summary>
    public bool MayDeleteStrays =>
        Options.Mode == RingMoveMode.Cache || Options.Consent.AllowsLoss(TwemproxyErrors.MisplacedKeys);

    /// <summary>
    /// Locks for both servers of a MIGRATE, taken in the order of <see cref="Members"/>: two servers that send to each
    /// other at the same time would block each other.
    /// </summary>
    public ImmutableArray<SemaphoreSlim> ServerLocks { get; } =
        [.. Change.Members.Select(_ => new SemaphoreSlim(1, 1))];

    /// <summary>Limits the number of servers that send first copies or big batches at once.</summary>
    public SemaphoreSlim Sending { get; } = new(Math.Max(1, Options.MaxSources));
}
