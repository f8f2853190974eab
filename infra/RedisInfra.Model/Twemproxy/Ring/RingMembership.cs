using System.Collections.Immutable;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>
/// Separates the shards that serve a pool from the shards that join it. Volumes outlive pools, so a joining shard may
/// bring the fence and the keys of an earlier installation. Only the serving shards say which ring is in use.
/// </summary>
public sealed class RingMembership
{
    /// <summary>The page that explains how to find and repair shards with old files.</summary>
    public static string Guide => Docs.Link("docs/runbooks/volumes.md#shards-with-old-files");

    private const string RollBack = "To roll back, declare the previous number of shards, and run up.";

    private readonly IReadOnlyList<ShardState> _shards;
    private readonly RingPool? _previous;
    private readonly RingPool _target;

    /// <summary>Finds the ring that is in use.</summary>
    /// <param name="shards">The shards that exist, beginning with the declared ones in their order.</param>
    /// <param name="previous">The ring that was declared before; null for a new pool or after a lost state.</param>
    /// <param name="target">The declared ring.</param>
    public RingMembership(IReadOnlyList<ShardState> shards, RingPool? previous, RingPool target)
    {
        _shards = shards;
        _previous = previous;
        _target = target;
        Fence = FindStoredFence();
        if (Fence is null && previous is not null)
            Fence = new RingFence(0, IsClosed: false, previous, Other: null);
    }

    /// <summary>The valid fence; null if no shard has a fence and no ring was declared before.</summary>
    public RingFence? Fence { get; }

    /// <summary>The most advanced record of a move on the shards that take part; null if there is none.</summary>
    public RingMoveMarker? Mark => _shards.Where(shard => Fence is null || Includes(Fence, shard))
        .Select(shard => shard.Mark).OfType<RingMoveMarker>().MaxBy(mark => mark.Phase);

    /// <summary>
    /// Whether some shards of the ring don't confirm <see cref="Fence"/>, so that only the placement of the keys can
    /// show that it is right. Always false during a move, because the move's records confirm the fence.
    /// </summary>
    public bool IsDisputed
    {
        get
        {
            if (Fence is not { } fence || Mark is not null)
                return false;
            var members = _shards.Where(shard => Includes(fence.Ring, shard)).ToList();
            var isContradicted = members.Any(shard => shard.Fence is { } stored && !HaveCommonRing(stored, fence));
            var wasDeclared = _previous is not null && RingChangePlanner.Same(fence.Ring, _previous);
            if (!wasDeclared)
                return isContradicted || (members.Any(shard => shard.Fence is null) && !RollsBackUnusedGrowth(fence));

            // A shard that has restarted from an old snapshot must not block updates that move no keys.
            return isContradicted && !RingChangePlanner.Same(fence.Ring, _target);
        }
    }

    /// <summary>Lists the joining shards that aren't empty.</summary>
    /// <param name="where">The pool, for messages.</param>
    public ImmutableArray<Diagnostic> Refusals(string where)
    {
        if (Fence is not { } fence)
            return [];
        var refusals = ImmutableArray.CreateBuilder<Diagnostic>();
        foreach (var shard in _shards.Where(shard => Includes(_target, shard) && !Includes(fence, shard)))
        {
            if (shard.Keys > 0)
                refusals.Add(HasKeys(where, shard));
            else if (shard.Mark is not null || HasForeignFence(shard, fence))
                refusals.Add(HasRecords(where, shard));
        }

        return refusals.ToImmutable();
    }

    /// <summary>
    /// Whether the fence's ring is declared again, and the shards that were to join it have neither keys nor a newer
    /// fence. Then no key moves, and none is removed with a shard.
    /// </summary>
    private bool RollsBackUnusedGrowth(RingFence fence)
    {
        var wasToGrow = _previous?.Servers.Length > fence.Ring.Servers.Length;
        var areUnused = _shards.Where(shard => !Includes(fence.Ring, shard))
            .All(shard => shard.Keys == 0 && (shard.Fence?.Generation ?? 0) <= fence.Generation);
        return wasToGrow && areUnused && RingChangePlanner.Same(fence.Ring, _target);
    }

    /// <summary>
    /// Starts with the shards that are certain to be members, and then also trusts the shards that their fence names:
    /// any of them may have restarted from an old snapshot.
    /// </summary>
    private RingFence? FindStoredFence()
    {
        var fence = Newest(CertainMembers());
        while (fence is not null)
        {
            var current = fence;
            var newer = Newest(_shards.Where(shard => Includes(current, shard) || RecordsMoveOf(current.Ring, shard)));
            if (newer is null || newer.Generation <= current.Generation)
                break;
            fence = newer;
        }

        return fence;
    }

    private IEnumerable<ShardState> CertainMembers()
    {
        var fenced = _shards.Where(shard => shard.Fence is not null);
        // Pools grow and shrink at their end, so the first shard has been a member for the longest time.
        if (_previous is null)
            return fenced.Take(1);

        // When a refused growth is rolled back, the previous declaration has shards that never joined.
        var previous = fenced.Where(shard => Includes(_previous, shard)).ToList();
        var staying = previous.FindAll(shard => Includes(_target, shard));
        return staying.Count > 0 ? staying : previous;
    }

    private static RingFence? Newest(IEnumerable<ShardState> shards) =>
        shards.Select(shard => shard.Fence).OfType<RingFence>().MaxBy(fence => fence.Generation);

    /// <summary>A shard without free memory can't store a fence, so only the new shards may know of a move.</summary>
    private static bool RecordsMoveOf(RingPool ring, ShardState shard) =>
        shard.Fence is { Other: not null } stored && Rings(stored).Any(other => RingChangePlanner.Same(other, ring));

    /// <summary>
    /// Whether a shard has a newer fence with an unrelated ring. A shard that has left this pool earlier has an older
    /// fence, which is simply replaced.
    /// </summary>
    private static bool HasForeignFence(ShardState shard, RingFence valid)
    {
        var isValidStored = valid.Generation > 0;
        if (!isValidStored || shard.Fence is not { } stored)
            return false;

        return stored.Generation > valid.Generation && !HaveCommonRing(stored, valid);
    }

    private static bool HaveCommonRing(RingFence first, RingFence second) =>
        Rings(first).Any(ring => Rings(second).Any(other => RingChangePlanner.Same(ring, other)));

    private static RingPool[] Rings(RingFence fence) => fence.Other is null ? [fence.Ring] : [fence.Ring, fence.Other];

    private static bool Includes(RingFence fence, ShardState shard) => Rings(fence).Any(ring => Includes(ring, shard));

    private static bool Includes(RingPool ring, ShardState shard) =>
        ring.Servers.Any(server => server.Name == shard.Name);

    private static Diagnostic HasKeys(string where, ShardState shard) => TwemproxyErrors.NewShardHasKeys.At(
        where,
        $"{shard.Name} isn't in the ring that the other shards record, and has {Amounts.Count(shard.Keys, "key")}.",
        remedy: $"{RollBack} To go on instead, find out where these keys come from: see {Guide}. "
            + $"{DestructiveAdvice.EmptyServer(shard.Name, Evidence.None)}.");

    private static Diagnostic HasRecords(string where, ShardState shard) => TwemproxyErrors.ConflictingRecords.At(
        where,
        $"{shard.Name} is about to join, and has the record of another ring or of an unfinished move.",
        cause: "Only the shards that serve the pool may say where its keys are.",
        remedy: $"{RollBack} To go on instead, find out where its files come from, and remove the record: see "
            + $"{Guide}.");
}

/// <summary>What one shard of a pool has stored.</summary>
/// <param name="Name">The shard's name in the ring.</param>
/// <param name="Fence">The shard's record of the ring; null if it has none.</param>
/// <param name="Mark">The shard's record of an unfinished move; null if it has none.</param>
/// <param name="Keys">The number of the shard's keys in all databases.</param>
public sealed record ShardState(string Name, RingFence? Fence, RingMoveMarker? Mark, long Keys);
