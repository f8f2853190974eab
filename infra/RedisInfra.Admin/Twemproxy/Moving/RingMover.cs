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

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Moves the keys of a changed ring while clients use them: copies keys, follows changes, pauses writers briefly,
/// switches proxies, and deletes moved keys. After a kill at any point, running it again continues.
/// </summary>
/// <param name="nodes">The servers; their connections must not be used by others meanwhile.</param>
/// <param name="reach">Opens streams to them for separate connections that receive changes.</param>
/// <param name="change">The change; <see cref="RingChecks"/> must have accepted it.</param>
/// <param name="proxies">Stops the old proxies and starts the new ones.</param>
/// <param name="options">The options.</param>
public sealed class RingMover(
    INodes nodes, IMemberConnector reach, RingChange change, IRingSwitch proxies, RingMoveOptions? options = null)
{
    private readonly RingMoveOptions _options = options ?? new RingMoveOptions();

    /// <summary>
    /// The fingerprint of the move, 16 hexadecimal digits: the same for the same rings at any addresses.
    /// </summary>
    public string Fingerprint { get; } = FingerprintOf(change.Old.Pool, change.New.Pool);

    /// <summary>The <see cref="Fingerprint"/> of a move from one ring to the other.</summary>
    public static string FingerprintOf(RingPool from, RingPool to) => Convert.ToHexStringLower(SHA256.HashData(
        Encoding.UTF8.GetBytes(RingMoveText.Format(from, to))))[..16];

    /// <summary>Moves the keys, or continues an earlier run.</summary>
    /// <exception cref="DiagnosticException">The move is refused; nothing was changed.</exception>
    /// <exception cref="RingMoveStoppedException">It stopped before its end; running it again continues.</exception>
    public Task<RingMoveOutcome> RunAsync(CancellationToken cancellationToken) =>
        GuardAsync(MoveAsync, cancellationToken);

    /// <summary>Returns to the old ring by deleting copies. Doesn't start old proxies that were stopped.</summary>
    /// <exception cref="DiagnosticException">The new proxies may already be in use; nothing was changed.</exception>
    /// <exception cref="RingMoveStoppedException">It stopped before its end; running it again continues.</exception>
    public Task<RingMoveOutcome> UndoAsync(CancellationToken cancellationToken) =>
        GuardAsync(BackAsync, cancellationToken);

    private async Task<RingMoveOutcome> GuardAsync(
        Func<Run, CancellationToken, Task<RingMoveOutcome>> work, CancellationToken cancellationToken)
    {
        if (change.Shares().IsEmpty)
            return new RingMoveOutcome(RingMoveResult.Same);
        var infos = await RingReader.LookAsync(nodes, change.Members, cancellationToken);
        var claim = new RingLock(nodes, change.Members, _options);
        var run = new Run(claim, new RingContext(
            claim, change, _options, new RingTally(nodes.Time, _options)))
        {
            Durability = [.. Receivers().Select(server => DurabilityAt(change.Members[server], infos[server]))],
        };
        try
        {
            await claim.EnterAsync(cancellationToken);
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
            var state = RingStopText.Describe($"pool \"{change.New.Pool.Name}\"", run.Phase, reason);
            throw new RingMoveStoppedException(state, run.Context.Tally.Progress, exception);
        }
        finally
        {
            await claim.LeaveAsync();
        }
    }

    private async Task<RingMoveOutcome> MoveAsync(Run run, CancellationToken cancellationToken)
    {
        var context = run.Context;
        var (begun, doubt) = await BeforeAsync(run, isUndo: false, cancellationToken);
        var isResumed = begun.Id is not null;
        var outcome = new RingMoveOutcome(RingMoveResult.Moved) { IsResumed = isResumed };
        if (run.Phase != RingMovePhase.Switched)
        {
            if (await new RingPreflight(context).IsDoneAsync(isResumed, doubt, cancellationToken))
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
            await StepAsync(proxies.StopOldAsync);
            await StepAsync(proxies.StartNewAsync);
        }
        if (_options.Mode == RingMoveMode.Exact)
        {
            context.Tally.Step("waiting for disks");
            await Task.WhenAll(run.Durability.Select(wait => wait.UntilAsync(cancellationToken)));
        }

        context.Tally.Step("deleting moved keys");
        await EachAsync(context, server => RingSweeper.DropMovedAsync(context, server, cancellationToken));
        await VerifyAsync(context, cancellationToken);
        await RingMarkers.RemoveAsync(context, cancellationToken);
        context.Tally.Step("done");
        return outcome with
        {
            Pairs = context.Tally.Pairs(change),
            ChangedAgain = context.Tally.ChangedAgain,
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
        var (context, time) = (run.Context, nodes.Time);
        await MarkAsync(run, RingMovePhase.Copying, cancellationToken);
        if (outcome.IsResumed)
            await EndCopiesAsync(run, cancellationToken);
        var isExact = _options.Mode == RingMoveMode.Exact;
        if (outcome.IsResumed || !isExact)
            await EachAsync(context, server => RingSweeper.DropStrangersAsync(context, server, cancellationToken));
        await using var copy = new RingCopy(context, run.Claim);
        var start = time.GetTimestamp();
        if (isExact)
        {
            await copy.CopyAsync(reach, cancellationToken);
            // A bulk copy can break the link of a replica. Clients only switch to shards that survive a failover.
            await Task.WhenAll(run.Durability.Select(wait => wait.OnReplicasAsync(cancellationToken)));
            await copy.SettleAsync(cancellationToken);
        }

        var copied = time.GetElapsedTime(start);
        await MarkAsync(run, RingMovePhase.Stopping, cancellationToken);
        context.Tally.Step("switching");
        await proxies.AnnounceStopAsync(cancellationToken);
        if (isExact)
            await copy.PauseAsync(cancellationToken);
        var waiting = copy.WaitingSince ?? time.GetTimestamp();
        // Clients have no proxies from here on, so this part isn't cancelled.
        await StepAsync(proxies.StopOldAsync);
        using var late = new CancellationTokenSource(_options.SwitchTimeout, time);
        await copy.FinishAsync(late.Token);
        await MarkAsync(run, RingMovePhase.Switched, late.Token);
        await StepAsync(proxies.StartNewAsync);
        return outcome with
        {
            Pause = time.GetElapsedTime(waiting),
            CopyTime = copied,
        };
    }

    private async Task<RingMoveOutcome> BackAsync(Run run, CancellationToken cancellationToken)
    {
        var context = run.Context;
        var (begun, doubt) = await BeforeAsync(run, isUndo: true, cancellationToken);
        if (begun.Phase == RingMovePhase.None)
            return new RingMoveOutcome(RingMoveResult.Undone);
        if (doubt is not null)
            await new RingPreflight(context).RefuseStraysAsync(doubt, cancellationToken);

        run.HasBegun = true;
        await EndCopiesAsync(run, cancellationToken);
        context.Tally.Step("deleting copies");
        await EachAsync(context, server => RingSweeper.DropStrangersAsync(context, server, cancellationToken));
        await RingMarkers.RemoveAsync(context, cancellationToken);
        return new RingMoveOutcome(RingMoveResult.Undone) { IsResumed = true };
    }

    /// <summary>Returns the phase of an earlier run, and a finding if it is uncertain.</summary>
    private async Task<(RingMoveBegun Begun, Diagnostic? Doubt)> BeforeAsync(
        Run run, bool isUndo, CancellationToken cancellationToken)
    {
        var marks = await RingMarkers.ReadAsync(run.Claim, change.Members, cancellationToken);
        var begun = RingMoveStart.Decide(Fingerprint, marks, isUndo, Receivers());
        if (begun.Id is { } id)
            (run.Id, run.Phase) = (id, begun.Phase);
        return (begun, begun.IsDoubtful ? RingMoveStart.Doubt(marks) : null);
    }

    private Task MarkAsync(Run run, RingMovePhase phase, CancellationToken cancellationToken)
    {
        // Set in advance: if writing is interrupted, some servers may already have the note.
        run.Phase = phase;
        return RingMarkers.WriteAsync(
            run.Context, new RingMoveMarker(Fingerprint, phase, run.Id), Receivers().Contains, cancellationToken);
    }

    /// <summary>
    /// Closes connections over which servers may still copy keys for a killed run; these would look like new keys.
    /// </summary>
    private Task EndCopiesAsync(Run run, CancellationToken cancellationToken) =>
        EachAsync(run.Context, server => RingClients.EndCopiesAsync(
            run.Claim, change.Members[server], run.Claim.Name, cancellationToken));

    private static Task EachAsync(RingContext context, Func<int, Task> act) =>
        Task.WhenAll(Enumerable.Range(0, context.Members.Length).Select(act));

    private async Task StepAsync(Func<CancellationToken, Task> step)
    {
        using var late = new CancellationTokenSource(_options.SwitchTimeout, nodes.Time);
        await step(late.Token);
    }

    private static async Task VerifyAsync(RingContext context, CancellationToken cancellationToken)
    {
        var reports = await new RingVerifier(context.Nodes, context.Change).RunAsync(cancellationToken);
        var wrong = reports.Where(report => report.Wrong > 0).ToImmutableArray();
        if (wrong.IsEmpty)
            return;
        throw new DiagnosticException([.. wrong.Select(report => TwemproxyErrors.WritesBypassProxies.At(
            $"server {report.Member.Name} at {report.Member.Endpoint}",
            $"After the switch, this server has {Amounts.Count(report.Wrong, "key")} that the new ring places "
                + $"elsewhere, for example {report.Samples[0]}."))]);
    }

    /// <summary>The state of one run.</summary>
    private sealed class Run(RingLock claim, RingContext context)
    {
        public RingLock Claim { get; } = claim;

        public RingContext Context { get; } = context;

        /// <summary>The waits for the disk and the replicas of each server that gets keys.</summary>
        public required ImmutableArray<DurabilityWait> Durability { get; init; }

        /// <summary>The id of the run; taken from the run that it continues, else a new one.</summary>
        public string Id { get; set; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));

        /// <summary>The latest phase that servers may have noted.</summary>
        public RingMovePhase Phase { get; set; }

        /// <summary>Whether something was changed.</summary>
        public bool HasBegun { get; set; }
    }
}
