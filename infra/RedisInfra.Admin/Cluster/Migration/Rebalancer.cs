using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Moves slots until every shard owns its part and leaving members own nothing: it observes, plans and acts until the
/// cluster is balanced. It may be killed at any point; the next run reads unfinished moves from the members and
/// finishes them first.
/// </summary>
public sealed class Rebalancer(INodes nodes, RebalanceRequest request, MoveOptions? options = null)
{
    private const int MaxRoundsWithoutSlots = 200;
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_measurementLifetime = TimeSpan.FromSeconds(1);
    private static readonly string[] s_accessErrors = ["NOAUTH", "WRONGPASS", "NOPERM"];
    private readonly MoveOptions _options = options ?? new MoveOptions();

    /// <summary>
    /// The lock that gives exclusive access. Callers that remove members pass in the lock that they hold for their
    /// whole run.
    /// </summary>
    private readonly MigrationLock _nodes = nodes as MigrationLock ?? new MigrationLock(nodes,
        $"Redis Cluster \"{request.Desired.Name}\"", request.Members, options, options?.Report);
    private readonly INodes _givenNodes = nodes;
    private MigrationMethod? _method = options?.Method;
    private bool _hasSearchedKeys;
    private string? _lastTrouble;
    private Measurement? _measured;

    /// <summary>The target of the plan that this run has begun. Later rounds only finish that plan.</summary>
    private SlotTarget? _begun;

    /// <summary>Plans without changing anything.</summary>
    /// <exception cref="RedisConnectionException">A master was lost during the observation.</exception>
    public async Task<RebalanceResult> PlanAsync(CancellationToken cancellationToken)
    {
        var observed = await _nodes.ObserveAsync(request.Members, cancellationToken);
        return (await MeasureAndPlanAsync(observed, cancellationToken)).Result;
    }

    /// <summary>Moves slots as planned.</summary>
    /// <exception cref="DiagnosticException">The move is refused; nothing was changed.</exception>
    /// <exception cref="MoveStoppedException">
    /// The move was cancelled, or stopped without progress; the next run continues it.
    /// </exception>
    public async Task<RebalanceOutcome> RunAsync(CancellationToken cancellationToken)
    {
        Urgency.Begin();
        using var stop = new MoveStop(_nodes.Time, _options.Timeout, cancellationToken);
        var tally = new MoveTally(_nodes.Time);
        var context = new MoveContext(_nodes, _options, tally, stop.Stop, stop.Abort);
        using var stallGuard = new StallGuard(_nodes, _options, tally, stop);
        var watching = stallGuard.RunAsync();
        try
        {
            return await LoopAsync(context);
        }
        catch (DiagnosticException) when (!tally.IsTouched)
        {
            throw;
        }
        catch (OperationCanceledException exception)
        {
            throw Stopped(StoppedException.Explain(stop.Reason), exception);
        }
        catch (Exception exception)
            when (exception is MoveTroubleException or DiagnosticException || exception.IsRequestFailure())
        {
            throw Stopped(StoppedException.Explain(exception), exception);
        }
        finally
        {
            stallGuard.End();
            await watching;
            await LeaveAsync(context);
        }

        MoveStoppedException Stopped(string reason, Exception cause) => MoveFormatter.Stopped(
            request.Desired.Name, reason, tally, cause, [.. context.Imports.Losses, .. context.Handoffs.Unchecked()]);
    }

    private async Task LeaveAsync(MoveContext context)
    {
        try
        {
            await context.Settings.RestoreAsync();
            if (context.Holds is { } holds)
                await holds.EndAsync();
        }
        finally
        {
            if (_nodes != _givenNodes)
                await _nodes.LeaveAsync();
        }
    }

    private async Task<RebalanceOutcome> LoopAsync(MoveContext context)
    {
        var start = _nodes.Time.GetTimestamp();
        var rounds = 0;
        var movedSlots = 0;
        var isFirst = true;
        var kills = new MoveKills();
        while (true)
        {
            context.Stop.ThrowIfCancellationRequested();
            string trouble;
            try
            {
                var observed = await ObserveAsync(context);
                if (kills.See(observed, movedSlots) is { } killed && context.Tally.IsTouched)
                    throw MoveFormatter.Killed(killed);
                var planned = await MeasureAndPlanAsync(observed, context.Stop);
                if (planned.Result is not RebalanceResult.NotReady)
                    await ReportLossesAsync(context, observed);
                var isDone = _options.OnlyOpenSlots && !OpenSlotPlan.IsOpen(observed);
                if (isDone || planned.Result is RebalanceResult.Balanced)
                {
                    // The run that has turned cluster-allow-replica-migration off may still be active, so take the lock
                    // first.
                    if (!_nodes.IsHeld && observed.Live.Any(view => view.IsRoleKept))
                    {
                        await _nodes.EnterAsync(context.Stop);
                        continue;
                    }
                    await ReplicaMigrationGuard.RestoreAfterKilledRunAsync(_nodes, observed);
                    return new RebalanceOutcome(observed, context.Tally.Done(), context.Tally.Resumed,
                        _nodes.Time.GetElapsedTime(start));
                }
                if (planned.Result is RebalanceResult.Refused refused)
                    throw new DiagnosticException(refused.Diagnostics);
                if (planned.Result is RebalanceResult.NotReady wait)
                {
                    trouble = wait.Reason;
                }
                else
                {
                    if (!_nodes.IsHeld)
                    {
                        await _nodes.EnterAsync(context.Stop);
                        continue; // Another run may have changed the cluster since it was observed.
                    }
                    if (isFirst)
                        await ForeignMoveCheck.RefuseAsync(_nodes, request.Desired.Name, observed, context.Stop);
                    isFirst = false;
                    _measured = null;
                    await ActAsync(context, observed, planned.Load, planned.Result);
                    continue;
                }
            }
            catch (Exception exception) when (MayRetry(exception))
            {
                trouble = exception.Message + FallBackToWindows(context);
            }
            ReportTrouble(context, trouble);
            var done = context.Tally.Done().Sum(move => move.Slots.Count);
            rounds = done > movedSlots ? 0 : rounds + 1;
            movedSlots = done;
            if (context.Tally.IsTouched && rounds > MaxRoundsWithoutSlots)
                throw new MoveTroubleException($"no slot moved in {rounds} tries ({trouble})", isFinal: true);
            await Task.Delay(s_retryPause, _nodes.Time, context.Stop);
        }
    }

    /// <summary>Gives up atomic migrations that keep failing, unless the caller has chosen the method.</summary>
    /// <returns>A sentence to append to the last error; "" if the method stays.</returns>
    private string FallBackToWindows(MoveContext context)
    {
        if (_method is not null || context.Failures.ReasonToGiveUp is not { } reason)
            return "";
        _method = MigrationMethod.Windows;
        // The plan may have chosen keys that are too large for MIGRATE. Only a plan that was shown must stay.
        if (request.Target is null)
            _begun = null;
        return $". The servers' own migration {reason}, so slots now move with MIGRATE, which is slower";
    }

    private async Task<ObservedCluster> ObserveAsync(MoveContext context)
    {
        var observed = await _nodes.ObserveAsync(request.Members, context.Stop);
        context.Handoffs.Observe(observed);
        context.Imports.Observe(observed);
        if (context.Imports.Losses.Count > 0)
            throw new MoveTroubleException("a destination has rejected keys", isFinal: true);
        return observed;
    }

    /// <summary>Stops the run if a fault may have cost keys or writes.</summary>
    private static async Task ReportLossesAsync(MoveContext context, ObservedCluster observed)
    {
        List<Diagnostic> losses = [];
        try
        {
            losses.AddRange(await context.Arrivals.CheckAsync(observed));
            losses.AddRange(await context.Handoffs.CheckAsync(observed));
            losses.AddRange(await context.TimedOut.CheckAsync(observed));
        }
        catch (Exception exception) when (losses.Count > 0 && MayRetry(exception))
        {
            // The losses found so far are reported now, because a retry would forget them.
        }
        if (losses.Count > 0)
            throw new DiagnosticException(losses);
    }

    private async Task<(RebalanceResult Result, ClusterLoad Load)> MeasureAndPlanAsync(
        ObservedCluster observed, CancellationToken cancellationToken)
    {
        var counts = await OpenSlotReader.ReadAsync(_nodes, observed, cancellationToken);
        var effectiveRequest = request with { Method = _method ?? request.Method, Target = _begun ?? request.Target };
        var fingerprint = ClusterFingerprint.Compute(observed);
        if (_measured?.Fingerprint == fingerprint && _nodes.Time.GetElapsedTime(_measured.At) < s_measurementLifetime)
            return (RebalancePlanner.Plan(observed, _measured.Load, counts, effectiveRequest), _measured.Load);

        // Measuring asks for every slot, but isn't needed to find out whether there is anything to do.
        var first = RebalancePlanner.Plan(observed, ClusterLoad.Empty, counts, effectiveRequest);
        if (first is RebalanceResult.NotReady)
            return (first, ClusterLoad.Empty);
        if (await RefuseStrandedKeysAsync(observed, first, cancellationToken) is { } stranded)
            return (stranded, ClusterLoad.Empty);
        if (first is RebalanceResult.Balanced && !effectiveRequest.DependsOnData)
            return (first, ClusterLoad.Empty);
        var load = await LoadReader.ReadAsync(_nodes, observed, effectiveRequest.Method, cancellationToken);
        var result = RebalancePlanner.Plan(observed, load, counts, effectiveRequest);
        var isReusable = result is RebalanceResult.Steps && first is not RebalanceResult.Refused;
        _measured = isReusable ? new(fingerprint, _nodes.Time.GetTimestamp(), load) : null;
        return (result, load);
    }

    /// <summary>
    /// Checks for stranded keys, once before slots move and once at the end. Leaving members are checked when they own
    /// nothing any more. Returns null if no key is stranded, or if no check is due.
    /// </summary>
    private async Task<RebalanceResult?> RefuseStrandedKeysAsync(
        ObservedCluster observed, RebalanceResult result, CancellationToken cancellationToken)
    {
        var isDue = result is RebalanceResult.Balanced || (result is RebalanceResult.Steps && !_hasSearchedKeys);
        if (!isDue || _options.OnlyOpenSlots)
            return null;
        var stranded = await StrandedKeys.FindAsync(
            _nodes, $"Redis Cluster \"{request.Desired.Name}\"", observed, request.Desired.Members, cancellationToken);
        _hasSearchedKeys = true;
        return stranded.IsEmpty ? null : new RebalanceResult.Refused(stranded);
    }

    private async Task ActAsync(
        MoveContext context, ObservedCluster observed, ClusterLoad load, RebalanceResult result)
    {
        if (result is RebalanceResult.Resume resume)
        {
            _options.Report?.Invoke($"finishing {resume.Items.Length} slot(s) that a stopped move left open");
            context.Tally.Plan(resume.Items.Length, 0);
            await HoldOpenSlotsAsync(context, observed, resume);
            await GuardedAsync(context, resume.KeepRole,
                () => new OpenSlotRunner(context, observed, load).RunAsync(resume.Items));
            return;
        }
        var plan = ((RebalanceResult.Steps)result).Plan;
        _begun = new SlotTarget(plan.Target!.After);
        var stage = plan.FirstStage();
        _options.Report?.Invoke(MoveFormatter.Plan(plan));
        context.Tally.Plan(plan.Slots, plan.Keys);
        context.Imports.ForgetUnfinished();
        await FunctionCopier.RunAsync(context, plan.FunctionCopies);
        await HoldAsync(context, observed, stage, usesWindows: plan.Method == MigrationMethod.Windows);
        await GuardedAsync(context, plan.KeepRole,
            () => plan.Method == MigrationMethod.Windows
                ? new WindowRunner(context, observed, load).RunAsync(stage)
                : new AtomicRunner(context, observed, load).RunAsync(stage, plan.Method),
            plan.Method != MigrationMethod.Windows);
    }

    private static async Task HoldAsync(
        MoveContext context, ObservedCluster observed, ImmutableArray<SlotMove> stage, bool usesWindows)
    {
        if (context.Holds is not { } holds)
            return;

        // The new holds don't name the slots of earlier plans, so the replicas must have those keys first.
        var masters = new ClusterMasters(context, observed);
        await Task.WhenAll(stage.Select(move => move.To).Distinct().Select(
            destination => context.Arrivals.ReadyAsync(masters, destination)));
        var moves = stage.Select(move => (move.From, move.To, move.Slots)).ToList();
        await holds.BeginAsync(ShardHold.Plan(observed, moves, usesWindows), isRequired: true);
    }

    private static async Task HoldOpenSlotsAsync(
        MoveContext context, ObservedCluster observed, RebalanceResult.Resume resume)
    {
        var moves = resume.Items.OfType<OpenSlotStep.Finish>()
            .Select(step => (step.From, step.To, SlotSet.FromSlots(step.Slot))).ToList();
        if (context.Holds is { } holds && moves.Count > 0)
            await holds.BeginAsync(ShardHold.Plan(observed, moves, usesWindows: true), isRequired: false);
    }

    /// <summary>Runs work while these members can't become replicas of other masters.</summary>
    /// <param name="isByServers">Whether the servers continue the work by themselves if this run fails.</param>
    private async Task GuardedAsync(
        MoveContext context, IEnumerable<Member> keepRole, Func<Task> work, bool isByServers = false)
    {
        var guard = new ReplicaMigrationGuard(_nodes);
        var mayStillMove = isByServers;
        try
        {
            await guard.SetAsync(keepRole, context.Stop);
            await work();
            mayStillMove = false;
        }
        finally
        {
            await guard.RestoreAsync(mayStillMove);
        }
    }

    private void ReportTrouble(MoveContext context, string trouble)
    {
        context.Tally.WaitReason = trouble;
        if (trouble != _lastTrouble)
            _options.Report?.Invoke(trouble);
        _lastTrouble = trouble;
    }

    /// <summary>Whether observing again may help.</summary>
    private static bool MayRetry(Exception exception) => exception switch
    {
        MoveTroubleException trouble => !trouble.IsFinal,
        RedisErrorException error => !s_accessErrors.Contains(error.Code),
        _ => exception.IsRequestFailure(),
    };

    /// <summary>The measured load of a cluster that has no stranded keys, and in which slots have to move.</summary>
    private sealed record Measurement(string Fingerprint, long At, ClusterLoad Load);
}

/// <summary>The result of a finished move.</summary>
/// <param name="Observed">The last views of all members.</param>
/// <param name="Moves">The moves, with the real numbers of keys and bytes.</param>
/// <param name="Resumed">Number of slots that a stopped move had left open.</param>
/// <param name="Elapsed">Time from the first to the last observation.</param>
public sealed record RebalanceOutcome(
    ObservedCluster Observed, ImmutableArray<SlotMove> Moves, int Resumed, TimeSpan Elapsed)
{
    /// <summary>The sums of all moves.</summary>
    public MoveTotals Totals => MoveTotals.From(Moves);
}
