using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Twemproxy.Serving;

/// <summary>
/// Changes the ring of a pool whose proxies read it from the servers. The steps are derived from the servers' state
/// alone, so every run leads to the same result, no matter how often it is repeated.
/// </summary>
/// <param name="nodes">The servers; their connections must not be used by others meanwhile.</param>
/// <param name="connector">Opens streams to the servers, for separate connections that receive changes.</param>
/// <param name="where">The pool, for messages.</param>
/// <param name="target">The declared ring, to which the pool is changed.</param>
public sealed class RingSwitchover(INodes nodes, IMemberConnector connector, string where, RingPool target)
{
    /// <summary>The time limit for rolling back to the old ring, which an interruption must not prevent.</summary>
    private static readonly TimeSpan s_reopenTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Reads the servers' state.</summary>
    /// <param name="known">Servers that should exist; it is an error if any of them doesn't answer.</param>
    /// <param name="assumed">The ring that is assumed to be in use if no server stores a ring.</param>
    /// <param name="exists">
    /// Tells whether a further server that the stored ring names exists. Null means that all such servers exist.
    /// </param>
    /// <exception cref="DiagnosticException">There is an unknown unfinished move, a joining server isn't empty, or the
    /// servers don't agree on a ring and keys are where the ring doesn't place them.</exception>
    public async Task<RingView> LookAsync(
        IReadOnlyCollection<RingServer> known, RingPool? assumed, CancellationToken cancellationToken,
        Func<RingServer, bool>? exists = null)
    {
        var shards = await Task.WhenAll(
            Members(known).Select(member => ReadKnownAsync(member, assumed, cancellationToken)));
        var named = new RingMembership(shards, assumed, target).Fence?.Ring.Servers ?? [];
        var others = named.ExceptBy(known.Select(server => server.Name), server => server.Name)
            .Where(exists ?? (_ => true));
        var otherShards = await Task.WhenAll(Members(others).Select(member => ReadAsync(member, cancellationToken)));
        shards = [.. shards, .. otherShards];
        var existing = shards.Select(shard => shard.Name).ToImmutableHashSet();

        var membership = new RingMembership(shards, assumed, target);
        if (membership.Refusals(where) is { IsEmpty: false } refusals)
            throw new DiagnosticException(refusals);
        var fence = membership.Fence;
        var marker = membership.Mark;
        if (fence is { Generation: 0 } && await WereKeysPlacedByTargetAsync(fence.Ring, existing, cancellationToken))
            fence = null;
        else if (fence is null)
            RefuseUnknownRing(await CountMisplacedAsync(target, target, existing, cancellationToken));
        else if (membership.IsDisputed)
            await RefuseDisputedRingAsync(fence.Ring, existing, cancellationToken);
        var steps = RingChangePlanner.Plan(
            where, fence, marker?.Fingerprint, marker?.Phase ?? RingMovePhase.None, target, RingMover.FingerprintOf);
        // A move has a marker at all servers of both rings, so they existed when it started. After a destroy, only the
        // declared servers are created again.
        if (marker is not null && fence?.Other is { } other)
            existing = existing.Union(other.Servers.Where(exists ?? (_ => true)).Select(server => server.Name));
        var declared = shards.IntersectBy(target.Servers.Select(server => server.Name), shard => shard.Name);
        return new RingView(marker?.Phase ?? RingMovePhase.None, steps)
        {
            LacksFences = !HaveSameFence(declared.Select(shard => shard.Fence)),
            ExistingServerNames = existing,
            KnownServers = [.. known],
            StoredRing = fence is { Generation: > 0 } ? fence.Ring : null,
        };
    }

    /// <summary>Takes the steps, and lets proxies use the ring.</summary>
    /// <returns>The results of all steps that move keys.</returns>
    /// <exception cref="DiagnosticException">The change is refused; nothing was changed.</exception>
    /// <exception cref="StoppedException">The run stopped before its end; the next run continues.</exception>
    public async Task<ImmutableArray<RingMoveOutcome>> RunAsync(
        RingView view, IRingProxies proxies, RingMoveOptions options, CancellationToken cancellationToken)
    {
        await RefuseOtherThanShownAsync(view, options.ExpectedFingerprint, cancellationToken);
        var done = ImmutableArray.CreateBuilder<RingMoveOutcome>();
        var isSwitched = view.Phase == RingMovePhase.Switched;
        foreach (var step in view.Steps)
        {
            switch (step)
            {
                case RingChangeStep.Move move:
                    done.Add(await MoveAsync(move, isSwitched, proxies, options, cancellationToken));
                    isSwitched = false;
                    break;
                case RingChangeStep.GiveUp giveUp:
                    await GiveUpAsync(giveUp, proxies, options, cancellationToken);
                    break;
                case RingChangeStep.Serve serve:
                    await ServeAsync(serve.Ring, proxies, cancellationToken);
                    break;
            }
        }

        await RestoreMissingFencesAsync(cancellationToken);
        return done.ToImmutable();
    }

    /// <summary>
    /// Refuses steps that the preview didn't show. If no steps are left, the placement of the keys must prove that
    /// another run has taken the previewed steps.
    /// </summary>
    /// <param name="view">The servers' state.</param>
    /// <param name="expected">The <see cref="RingView.Fingerprint"/> of the preview; null if there was none.</param>
    /// <exception cref="DiagnosticException">The servers have changed since the preview.</exception>
    public async Task RefuseOtherThanShownAsync(RingView view, string? expected, CancellationToken cancellationToken)
    {
        if (expected is null || view.Fingerprint == expected)
            return;
        if (!view.Steps.IsEmpty)
        {
            throw new DiagnosticException(ServerErrors.PlanOutdated.At(
                where,
                $"Since the preview, the shards use another ring or have started another move ({view.Fingerprint}, not "
                    + $"{expected})."));
        }

        // Shards that leave count too, because their keys would be lost with them.
        var withLeaving =
            target with { Servers = [.. target.Servers.UnionBy(view.KnownServers, server => server.Name)] };
        var misplaced = await CountMisplacedAsync(target, withLeaving, view.ExistingServerNames, cancellationToken);
        if (misplaced == 0)
            return;
        throw new DiagnosticException(TwemproxyErrors.ConflictingRecords.At(
            where,
            "The preview showed a move, but the shards now report that they already use the declared ring.",
            cause: $"That ring doesn't find {Amounts.Count(misplaced, "key")}."));
    }

    /// <summary>
    /// Reads a shard. A change of the ring begins before any pod is updated, so it would stop again and again at a
    /// shard that needs the update to start.
    /// </summary>
    private async Task<ShardState> ReadKnownAsync(
        Member member, RingPool? previous, CancellationToken cancellationToken)
    {
        var blocksChange = previous is not null && !RingChangePlanner.Same(previous, target)
            && previous.Servers.Any(former => former.Name == member.Name);
        try
        {
            return await ReadAsync(member, cancellationToken);
        }
        catch (Exception exception) when (blocksChange && exception.IsUnreachable())
        {
            var reason = exception is DiagnosticException { Diagnostics: [var first, ..] }
                ? first.Text
                : exception.Message;
            throw new UnreachableException(ServerErrors.Unreachable.At(
                where,
                $"{member.Name} can't be reached: {reason.TrimEnd('.')}.",
                cause: "The ring only changes while all shards are up.",
                remedy: "Check its pod and the log of its agent, and run up again. If it needs an update to start, "
                    + "such as a code for its data folder, first make that update with the previous ring of "
                    + $"{Amounts.Count(previous!.Servers.Length, "shard")}."));
        }
    }

    private async Task<ShardState> ReadAsync(Member member, CancellationToken cancellationToken)
    {
        // Keys are counted first: a move that starts meanwhile writes its fence before it copies keys.
        var keyspace = await nodes.ExecuteAsync(member, [RespCommand.Create("INFO", "keyspace")], cancellationToken);
        var markers = await RingMarkers.ReadAsync(nodes, [member], cancellationToken);
        var fence = await RingFences.ReadAsync(target.Name, nodes, [member], cancellationToken);
        return new ShardState(member.Name, fence, markers[0].Marker, InfoText.Parse(keyspace[0].Text).KeyCount);
    }

    /// <summary>Writes the fence at servers that are new or have lost their data.</summary>
    private async Task RestoreMissingFencesAsync(CancellationToken cancellationToken)
    {
        var members = Members(target.Servers);
        var fences = await Task.WhenAll(members.Select(
            member => RingFences.ReadAsync(target.Name, nodes, [member], cancellationToken)));
        if (HaveSameFence(fences))
            return;

        var newest = fences.MaxBy(fence => fence?.Generation ?? 0);
        if (newest is { IsClosed: false, Other: null } && RingChangePlanner.Same(newest.Ring, target))
        {
            // A new generation would have to be written at all servers, and full servers refuse that.
            var lagging = members.Where((_, index) => fences[index]?.Generation != newest.Generation);
            await RingFences.CopyAsync(nodes, lagging, newest, cancellationToken);
            return;
        }

        await RingFences.WriteAsync(nodes, members, newest, isClosed: false, target, null, cancellationToken);
    }

    private static bool HaveSameFence(IEnumerable<RingFence?> fences) =>
        fences.Select(fence => fence?.Generation).Distinct().ToList() is [not null];

    /// <summary>
    /// Whether the keys show that the assumed ring was never in use, and that the declared ring was. The state also has
    /// a ring that <see cref="RefuseUnknownRing"/> has refused, and a move from it would give up valid keys.
    /// </summary>
    /// <exception cref="DiagnosticException">Neither ring finds all keys.</exception>
    private async Task<bool> WereKeysPlacedByTargetAsync(
        RingPool assumed, ImmutableHashSet<string> existing, CancellationToken cancellationToken)
    {
        if (RingChangePlanner.Same(assumed, target))
            return false;
        var load = await RingReader.ReadAsync(
            nodes, RingChange.Between(assumed, target), cancellationToken, existing.Contains);
        if (load.MissedByOldRing == 0)
            return false;
        RefuseUnknownRing(load.MissedByNewRing);
        return true;
    }

    /// <summary>Refuses if there are keys that another, unknown ring has placed.</summary>
    /// <param name="misplaced">The number of keys that the declared ring doesn't find.</param>
    private void RefuseUnknownRing(long misplaced)
    {
        if (misplaced == 0)
            return;
        throw new DiagnosticException(TwemproxyErrors.KeysOfAnotherRing.At(
            where,
            $"The declared ring doesn't find {Amounts.Count(misplaced, "key")} that the shards have.",
            cause: "No shard has a record of the ring with which they were written.",
            remedy: $"{TwemproxyErrors.KeysOfAnotherRing.Remedy} If the pool had the declared ring, these keys are "
                + "misplaced: see docs/runbooks/delete-data.md#delete-misplaced-keys-of-a-pool."));
    }

    private async Task RefuseDisputedRingAsync(
        RingPool ring, ImmutableHashSet<string> existing, CancellationToken cancellationToken)
    {
        var misplaced = await CountMisplacedAsync(ring, ring, existing, cancellationToken);
        if (misplaced == 0)
            return;
        throw new DiagnosticException(TwemproxyErrors.ConflictingRecords.At(
            where,
            "The shards don't all record the same ring.",
            cause: "The newest record can't be trusted, because its ring doesn't find "
                + $"{Amounts.Count(misplaced, "key")}.",
            remedy: "Declare the ring that the proxies use, which redisinfra status shows, and run up. If this error "
                + $"remains, find out which shards have old files: see {RingMembership.Guide}."));
    }

    /// <summary>Counts the keys on the servers of both pools that <paramref name="ring"/> places elsewhere.</summary>
    private async Task<long> CountMisplacedAsync(
        RingPool ring, RingPool other, ImmutableHashSet<string> existing, CancellationToken cancellationToken)
    {
        var load = await RingReader.ReadAsync(
            nodes, RingChange.Between(ring, other), cancellationToken, existing.Contains);
        return load.MissedByOldRing;
    }

    private async Task<RingMoveOutcome> MoveAsync(
        RingChangeStep.Move move, bool isSwitched, IRingProxies proxies, RingMoveOptions options,
        CancellationToken cancellationToken)
    {
        var change = RingChange.Between(move.From, move.To);
        var stored = await RingFences.ReadAsync(target.Name, nodes, change.Members, cancellationToken);
        await StoreBothRingsAsync(move, stored, change.Members, cancellationToken);
        var proxySwitch = new FencedSwitch(nodes, proxies, change.Members, move.From, move.To)
        {
            IsSwitched = isSwitched,
        };
        if (!isSwitched)
            await proxySwitch.ReopenOldAsync(cancellationToken);
        var mover = new RingMover(nodes, connector, change, proxySwitch, options)
        {
            UsesNewRing = RingMoveStart.UsesNewRing(stored?.Ring, move.From, move.To),
        };
        RingMoveOutcome outcome;
        try
        {
            outcome = await mover.RunAsync(cancellationToken);
        }
        catch when (proxySwitch.HasFailedToStop && !isSwitched)
        {
            Urgency.Begin();
            // The proxies that have stopped can use the old ring again. After the switch they must not, because the
            // next run deletes the moved keys from their old servers.
            using var deadline = new CancellationTokenSource(s_reopenTimeout, nodes.Time);
            await proxySwitch.ReopenOldAsync(deadline.Token);
            throw;
        }

        if (outcome.Result == RingMoveResult.AlreadyDone)
        {
            await proxySwitch.StopOldAsync(cancellationToken);
            await proxySwitch.StartNewAsync(cancellationToken);
        }

        await ServeAsync(move.To, proxies, cancellationToken);
        return outcome;
    }

    /// <summary>
    /// Stores both rings at the servers before the first key is copied, so that a later run can continue.
    /// </summary>
    private async Task StoreBothRingsAsync(
        RingChangeStep.Move move, RingFence? newest, ImmutableArray<Member> members,
        CancellationToken cancellationToken)
    {
        if (newest is not null && (HasRings(newest, move.From, move.To) || HasRings(newest, move.To, move.From)))
            return;
        await RingFences.WriteAsync(nodes, members, newest, isClosed: false, move.From, move.To, cancellationToken);

        static bool HasRings(RingFence fence, RingPool ring, RingPool other)
        {
            if (fence.Other is null)
                return false;
            return RingChangePlanner.Same(fence.Ring, ring) && RingChangePlanner.Same(fence.Other, other);
        }
    }

    private async Task GiveUpAsync(
        RingChangeStep.GiveUp giveUp, IRingProxies proxies, RingMoveOptions options,
        CancellationToken cancellationToken)
    {
        var change = RingChange.Between(giveUp.From, giveUp.To);
        var stored = await RingFences.ReadAsync(target.Name, nodes, change.Members, cancellationToken);
        var proxySwitch = new FencedSwitch(nodes, proxies, change.Members, giveUp.From, giveUp.To);
        var mover = new RingMover(nodes, connector, change, proxySwitch, options)
        {
            UsesNewRing = RingMoveStart.UsesNewRing(stored?.Ring, giveUp.From, giveUp.To),
        };
        await mover.UndoAsync(cancellationToken);
        await ServeAsync(giveUp.From, proxies, cancellationToken);
    }

    /// <summary>Allows the ring at all servers, including new ones; waiting proxies start to serve.</summary>
    private async Task ServeAsync(RingPool ring, IRingProxies proxies, CancellationToken cancellationToken)
    {
        var members = Members(ring.Servers);
        var newest = await RingFences.ReadAsync(ring.Name, nodes, members, cancellationToken);
        await RingFences.WriteAsync(nodes, members, newest, isClosed: false, ring, null, cancellationToken);
        if (newest is { IsClosed: true })
            await proxies.StartAsync(cancellationToken);
    }

    private static ImmutableArray<Member> Members(IEnumerable<RingServer> servers) =>
        [.. servers.Select((server, i) => new Member(server.Name, i, 0, server.Host, server.Port))];
}
