using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Moves the keys of a changed ring while clients use them: copies keys, follows changes, pauses writers briefly,
/// switches proxies, and deletes moved keys. After a kill at any point, running it again continues.
/// </summary>
/// <param name="nodes">The servers; their connections must not be used by others meanwhile.</param>
/// <param name="connector">Opens streams to the servers, for separate connections that receive changes.</param>
/// <param name="proxies">Stops the old proxies and starts the new ones.</param>
public sealed class RingMover(
    INodes nodes, IMemberConnector connector, RingChange change, IRingSwitch proxies, RingMoveOptions? options = null)
{
    private readonly RingMoveOptions _options = options ?? new RingMoveOptions();

    /// <summary>
    /// The fingerprint of the move, 16 hexadecimal digits: the same for the same rings at any addresses.
    /// </summary>
    public string Fingerprint { get; } = FingerprintOf(change.OldRing.Pool, change.NewRing.Pool);

    /// <summary>
    /// Whether the ring that the servers give to proxies is the new one, and not the old one; null if it isn't known.
    /// </summary>
    public bool? UsesNewRing { get; init; }

    /// <summary>The <see cref="Fingerprint"/> of a move from one ring to the other.</summary>
    public static string FingerprintOf(RingPool from, RingPool to)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(RingMoveText.Format(from, to)));
        return Convert.ToHexStringLower(hash)[..16];
    }

    /// <summary>Moves the keys, or continues an earlier run.</summary>
    /// <exception cref="DiagnosticException">The move is refused; nothing was changed.</exception>
    /// <exception cref="StoppedException">The run stopped before its end; the next run continues.</exception>
    public Task<RingMoveOutcome> RunAsync(CancellationToken cancellationToken) =>
        RunLockedAsync(MoveAsync, cancellationToken);

    /// <summary>Returns to the old ring by deleting copies. Doesn't start old proxies that were stopped.</summary>
    /// <exception cref="DiagnosticException">The new proxies may already be in use; nothing was changed.</exception>
    /// <exception cref="StoppedException">The run stopped before its end; the next run continues.</exception>
    public Task<RingMoveOutcome> UndoAsync(CancellationToken cancellationToken) =>
        RunLockedAsync(RollBackAsync, cancellationToken);

    private async Task<RingMoveOutcome> RunLockedAsync(
        Func<Run, CancellationToken, Task<RingMoveOutcome>> work, CancellationToken cancellationToken)
    {
        if (change.Shares().IsEmpty)
            return new RingMoveOutcome(RingMoveResult.Same);
        var infos = await RingReader.ReadInfosAsync(nodes, change.Members, cancellationToken);
        var ringLock = new RingLock(nodes, change.Members, _options);
        var context = new RingContext(ringLock, change, _options, new RingTally(nodes.Time, _options));
        var run = new Run(ringLock, context)
        {
            Durability = [.. Receivers().Select(server => DurabilityAt(change.Members[server], infos[server]))],
        };
        try
        {
            await ringLock.EnterAsync(cancellationToken);
            var outcome = await work(run, cancellationToken);
            return outcome with { Elapsed = run.Context.Tally.Progress.Elapsed };
        }
        catch (DiagnosticException) when (run.Phase == RingMovePhase.None || !run.HasBegun)
        {
            throw; // Nothing was changed.
        }
        catch (Exception exception)
            when (exception.IsRequestFailure() || exception is OperationCanceledException or DiagnosticException)
        {
            var reason = cancellationToken.IsCancellationRequested
                ? StoppedException.Explain("it was cancelled")
                : StoppedException.Explain(exception);
            var state = RingStopText.Describe(context.Where, run.Phase, reason);
            throw new StoppedException([state], exception);
        }
        finally
        {
            await ringLock.LeaveAsync();
        }
    }

    private async Task<RingMoveOutcome> MoveAsync(Run run, CancellationToken cancellationToken)
    {
        var context = run.Context;
        var (begun, doubt) = await ReadEarlierRunAsync(run, isUndo: false, cancellationToken);
        var isResumed = begun.Id is not null;
        var outcome = new RingMoveOutcome(RingMoveResult.Moved) { IsResumed = isResumed };
        if (run.Phase != RingMovePhase.Switched)
        {
            if (await new RingPreflight(context, UsesNewRing).IsDoneAsync(isResumed, doubt, cancellationToken))
            {
                if (doubt is not null)
                    await RingMarkers.RemoveAsync(context, cancellationToken);
                return outcome with { Result = RingMoveResult.AlreadyDone };
            }

            run.HasBegun = true;
            outcome = await SwitchAsync(run, outcome, cancellationToken);
        }
        else
        {
            run.HasBegun = true;
            _options.Report?.Invoke("an earlier run had already switched: starting the new proxies if necessary");
            await RunSwitchStepAsync(proxies.StopOldAsync);
            await RunSwitchStepAsync(proxies.StartNewAsync);
        }
        if (_options.Mode == RingMoveMode.Exact)
        {
            context.Tally.Step("waiting for disks");
            await Task.WhenAll(run.Durability.Select(wait => wait.UntilAsync(cancellationToken)));
        }

        context.Tally.Step("deleting moved keys");
        var deleted = await Task.WhenAll(
            context.Members.Select((_, server) => RingSweeper.DropMovedAsync(context, server, cancellationToken)));
        await VerifyAsync(context, cancellationToken);
        await RingMarkers.RemoveAsync(context, cancellationToken);
        context.Tally.Step("done");
        return outcome with
        {
            Keys = deleted.Sum(),
            Bytes = context.Tally.Progress.BytesDone,
            ChangedAgain = context.Tally.Progress.ChangedAgain,
        };
    }

    /// <summary>The indexes of the servers that get keys.</summary>
    private HashSet<int> Receivers() => [.. change.Shares().Select(share => share.Desired)];

    private DurabilityWait DurabilityAt(Member server, InfoText atStart)
    {
        var replicas = _options.Replicas.GetValueOrDefault(server.Name, atStart.Replicas.Count());
        return new(nodes.At(server), replicas, nodes.Time, Failure) { Report = _options.Report };

        DiagnosticException Failure(string reason) => new(TwemproxyErrors.KeysNotDurable.At(
            $"server {server.Name} at {server.Endpoint}",
            $"The keys that this server has received aren't safe yet: {reason.TrimEnd('.')}."));
    }

    /// <summary>Does everything until the new proxies are in use.</summary>
    private async Task<RingMoveOutcome> SwitchAsync(
        Run run, RingMoveOutcome outcome, CancellationToken cancellationToken)
    {
        var context = run.Context;
        var time = nodes.Time;
        await WritePhaseAsync(run, RingMovePhase.Copying, cancellationToken);
        if (outcome.IsResumed)
            await EndCopiesAsync(run, cancellationToken);
        var isExact = _options.Mode == RingMoveMode.Exact;
        await ClearReceiversAsync(context, outcome.IsResumed, cancellationToken);
        await using var copy = new RingCopy(context, run.Lock);
        var start = time.GetTimestamp();
        if (isExact)
        {
            await copy.CopyAsync(connector, cancellationToken);
            // A bulk copy can break a replica's link. Clients only switch once the copied keys would survive a
            // failover.
            await Task.WhenAll(run.Durability.Select(wait => wait.OnReplicasAsync(cancellationToken)));
            await copy.SettleAsync(cancellationToken);
        }

        var copyTime = time.GetElapsedTime(start);
        await WritePhaseAsync(run, RingMovePhase.Stopping, cancellationToken);
        context.Tally.Step("switching");
        Urgency.Begin();
        await proxies.AnnounceStopAsync(cancellationToken);
        if (isExact)
            await copy.PauseAsync(cancellationToken);
        var pausedAt = copy.WaitingSince ?? time.GetTimestamp();
        // Clients have no proxies from here on, so this part isn't cancelled.
        await RunSwitchStepAsync(proxies.StopOldAsync);
        using var deadline = new CancellationTokenSource(_options.SwitchTimeout, time);
        await copy.FinishAsync(deadline.Token);
        await WritePhaseAsync(run, RingMovePhase.Switched, deadline.Token);
        await RunSwitchStepAsync(proxies.StartNewAsync);
        return outcome with
        {
            Pause = time.GetElapsedTime(pausedAt),
            CopyTime = copyTime,
        };
    }

    /// <summary>Deletes the keys that the new ring would find although no client can read them now.</summary>
    private static async Task ClearReceiversAsync(
        RingContext context, bool isResumed, CancellationToken cancellationToken)
    {
        if (context.MayDeleteStrays)
            await AtEachServerAsync(context, i => RingSweeper.DropMisplacedAsync(context, i, cancellationToken));
        else if (isResumed)
            await AtEachServerAsync(context, i => RingSweeper.DropCopiesAsync(context, i, cancellationToken));
    }

    private async Task<RingMoveOutcome> RollBackAsync(Run run, CancellationToken cancellationToken)
    {
        var context = run.Context;
        var (begun, doubt) = await ReadEarlierRunAsync(run, isUndo: true, cancellationToken);
        if (begun.Phase == RingMovePhase.None)
            return new RingMoveOutcome(RingMoveResult.Undone);
        if (doubt is not null)
            await new RingPreflight(context, UsesNewRing).RefuseDoubtfulUndoAsync(doubt, cancellationToken);

        run.HasBegun = true;
        await EndCopiesAsync(run, cancellationToken);
        context.Tally.Step("deleting copies");
        await AtEachServerAsync(context, server => RingSweeper.DropCopiesAsync(context, server, cancellationToken));
        await RingMarkers.RemoveAsync(context, cancellationToken);
        return new RingMoveOutcome(RingMoveResult.Undone) { IsResumed = true };
    }

    /// <summary>Returns the phase of an earlier run, and a finding if it is uncertain.</summary>
    private async Task<(RingMoveBegun Begun, Diagnostic? Doubt)> ReadEarlierRunAsync(
        Run run, bool isUndo, CancellationToken cancellationToken)
    {
        var markers = await RingMarkers.ReadAsync(run.Lock, change.Members, cancellationToken);
        var begun = RingMoveStart.Decide(Fingerprint, markers, isUndo, Receivers());
        if (begun.IsDoubtful && TrustedPhase(isUndo) is { } trusted)
        {
            var load = await RingReader.ReadAsync(run.Context.Nodes, change, cancellationToken);
            if (RingMoveStart.HasDoubtfulCopies(load, isUndo))
                begun = new RingMoveBegun(trusted, run.Id);
        }

        if (begun.Id is { } id)
        {
            run.Id = id;
            run.Phase = begun.Phase;
        }

        return (begun, begun.IsDoubtful ? RingMoveStart.Doubt(markers) : null);
    }

    /// <summary>
    /// The phase that fits the ring in use, if the user lets that ring decide when markers disagree; else null.
    /// </summary>
    private RingMovePhase? TrustedPhase(bool isUndo)
    {
        if (!_options.Consent.AllowsLoss(TwemproxyErrors.MoveRecordsDiffer))
            return null;
        return UsesNewRing switch
        {
            false => RingMovePhase.Copying,
            true when !isUndo => RingMovePhase.Switched,
            _ => null,
        };
    }

    private Task WritePhaseAsync(Run run, RingMovePhase phase, CancellationToken cancellationToken)
    {
        // Set in advance: if writing is interrupted, some servers may already have the marker.
        run.Phase = phase;
        return RingMarkers.WriteAsync(
            run.Context, new RingMoveMarker(Fingerprint, phase, run.Id), Receivers().Contains, cancellationToken);
    }

    /// <summary>
    /// Closes connections over which servers may still copy keys for a killed run; such late copies would look like new
    /// keys.
    /// </summary>
    private Task EndCopiesAsync(Run run, CancellationToken cancellationToken) =>
        AtEachServerAsync(run.Context, server => RingClients.EndCopiesAsync(
            run.Lock, change.Members[server], run.Lock.Name, cancellationToken));

    private static Task AtEachServerAsync(RingContext context, Func<int, Task> action) =>
        Task.WhenAll(Enumerable.Range(0, context.Members.Length).Select(action));

    private async Task RunSwitchStepAsync(Func<CancellationToken, Task> step)
    {
        Urgency.Begin();
        using var deadline = new CancellationTokenSource(_options.SwitchTimeout, nodes.Time);
        await step(deadline.Token);
    }

    private static async Task VerifyAsync(RingContext context, CancellationToken cancellationToken)
    {
        var reports = await new RingKeyCheck(context.Nodes, context.Change).RunAsync(cancellationToken);
        var wrong = reports.Where(report => report.MisplacedKeys > 0).ToImmutableArray();
        if (wrong.IsEmpty)
            return;

        // Keys that became misplaced during the move are still there, unless their loss is allowed.
        var load = await RingReader.ReadAsync(context.Nodes, context.Change, cancellationToken);
        var strays = context.MayDeleteStrays ? null : RingLosses.Strays(context.Where, context.Change, load);
        if (strays is not null && context.Options.Consent.Refusal(strays) is { } refusal)
            throw new DiagnosticException(refusal);
        throw new DiagnosticException([.. wrong.Select(report => TwemproxyErrors.WritesBypassProxies.At(
            $"server {report.Member.Name} at {report.Member.Endpoint}",
            $"After the switch, this server has {Amounts.Count(report.MisplacedKeys, "key")} that the new ring places "
                + $"elsewhere, for example {report.Samples[0]}."))]);
    }

    /// <summary>The state of one run.</summary>
    private sealed class Run(RingLock ringLock, RingContext context)
    {
        public RingLock Lock { get; } = ringLock;

        public RingContext Context { get; } = context;

        /// <summary>The waits for the disk and the replicas of each server that gets keys.</summary>
        public required ImmutableArray<DurabilityWait> Durability { get; init; }

        /// <summary>The id of the run. A run that continues an earlier run keeps the earlier id.</summary>
        public string Id { get; set; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));

        /// <summary>The latest phase that servers may have stored.</summary>
        public RingMovePhase Phase { get; set; }

        /// <summary>Whether something was changed.</summary>
        public bool HasBegun { get; set; }
    }
}
