using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>
/// Removes members from an existing cluster: it observes, plans and runs the plan's first phase until the members have
/// left. Leaving masters of staying shards switch over, and leaving shards give up their slots. Then all other members
/// forget the leaving members, which are reset. It may be killed at any point; the next run reads the remaining work
/// from the members.
/// </summary>
public sealed class ClusterDrainer(INodes nodes, RemovalRequest request, DrainOptions? options = null)
{
    private readonly DrainOptions _options = options ?? new DrainOptions();
    private readonly List<RemovalStep> _done = [];
    private readonly List<SlotMove> _moves = [];
    private readonly HashSet<string> _cleared = new(StringComparer.Ordinal);
    private bool _isChecked;

    /// <summary>The leaving member that holds keys without slots, and since when their number is unchanged.</summary>
    private (string? Name, long Keys, long Since) _holding;

    private readonly MigrationLock _nodes = new(nodes, $"Redis Cluster \"{request.Staying.Name}\"", request.Members,
        options?.Moves, options?.Report);

    /// <summary>Plans without changing anything.</summary>
    /// <exception cref="RedisConnectionException">A master was lost during the observation.</exception>
    public async Task<DrainPlan> PlanAsync(CancellationToken cancellationToken) =>
        await PlanAsync(await _nodes.ObserveAsync(request.Members, cancellationToken), cancellationToken);

    /// <summary>Removes the members.</summary>
    /// <exception cref="DiagnosticException">The request is refused; nothing was changed.</exception>
    /// <exception cref="MoveStoppedException">Moving slots was cancelled, or stopped without progress.</exception>
    /// <exception cref="StoppedException">There was no progress, or a later step was refused.</exception>
    public async Task<DrainOutcome> RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await LoopAsync(cancellationToken);
        }
        catch (DiagnosticException exception)
        {
            throw Refusal(exception.Diagnostics);
        }
        finally
        {
            await _nodes.LeaveAsync();
        }
    }

    private async Task<DrainOutcome> LoopAsync(CancellationToken cancellationToken)
    {
        var start = _nodes.Time.GetTimestamp();
        var nextStep = new Wait("the next step of the removal", _options.StallTimeout, _options.Poll, _nodes.Time);
        var lastReason = "";
        while (true)
        {
            var observed = await _nodes.ObserveAsync(request.Members, cancellationToken);
            string reason;
            switch (RemovalPlan.Plan(observed, request, _cleared))
            {
                case RemovalResult.Gone when !_nodes.IsHeld && observed.Live.Any(view => view.IsRoleKept):
                    await _nodes.EnterAsync(cancellationToken);
                    continue;
                case RemovalResult.Gone gone:
                    await ReplicaMigrationGuard.RestoreAfterKilledRunAsync(_nodes, observed);
                    return new DrainOutcome(
                        observed, [.. _done], [.. _moves], gone.Unreached, _nodes.Time.GetElapsedTime(start));
                case RemovalResult.Refused refused:
                    throw Refusal(await AllRefusalsAsync(observed, refused, cancellationToken));
                case RemovalResult.NotReady wait when NeedsUnblocking(observed, wait):
                    if (!_nodes.IsHeld)
                    {
                        await _nodes.EnterAsync(cancellationToken);
                    }
                    else if (await UnblockAsync(observed, wait, cancellationToken) is { } problem)
                    {
                        reason = problem;
                        break;
                    }
                    continue;
                case RemovalResult.NotReady wait:
                    reason = wait.Reason;
                    break;
                case RemovalResult.Steps when !_nodes.IsHeld:
                    await _nodes.EnterAsync(cancellationToken);
                    continue; // Another run may have changed the cluster since it was observed.
                case RemovalResult.Steps steps:
                    if (await TryAsync(observed, steps, cancellationToken) is not { } failure)
                    {
                        nextStep.Renew();
                        continue;
                    }
                    reason = failure;
                    break;
                default: throw new InvalidOperationException("bug in RedisInfra: unknown result of a plan");
            }
            if (reason != lastReason)
                _options.Report?.Invoke($"waiting: {reason}");
            lastReason = reason;
            nextStep.Timeout = IsCopying(observed) ? _options.CopyTimeout : _options.StallTimeout;
            if (!await nextStep.TryPauseAsync(cancellationToken))
                throw Stopped(StoppedException.Explain(reason));
        }
    }

    /// <summary>
    /// Whether a member that changes its shard is still copying the new shard. A member that loads data is unreachable.
    /// </summary>
    private bool IsCopying(ObservedCluster observed) => observed.Views
        .Where(view => request.OldShardsByMember.ContainsKey(view.Member.Name))
        .Any(view => view
            is NodeView.Unreachable { Reason: UnreachableReason.Loading } or NodeView.Live { IsMasterLinkUp: false });

    /// <summary>Whether waiting may not be enough, so that this run must act.</summary>
    private bool NeedsUnblocking(ObservedCluster observed, RemovalResult.NotReady wait)
    {
        if (wait.Holding is not { } view)
        {
            _holding = default;
            // An importing member that has lost its source doesn't report cluster_state:ok before the slot is closed.
            return !observed.Unreachable.Any() && observed.Live.Any(
                other => other.Self is { IsMaster: true, OpenSlots.IsEmpty: false });
        }
        if (_holding.Name != view.Member.Name || _holding.Keys != view.KeyCount)
            _holding = (view.Member.Name, view.KeyCount, _nodes.Time.GetTimestamp());
        return _nodes.Time.GetElapsedTime(_holding.Since) > _options.TrimTimeout;
    }

    /// <summary>Deletes leftover keys, or finishes open slots. Returns null on success, or the error.</summary>
    private async Task<string?> UnblockAsync(
        ObservedCluster observed, RemovalResult.NotReady wait, CancellationToken cancellationToken)
    {
        try
        {
            if (!_isChecked)
                await CheckFirstAsync(observed, cancellationToken);
            if (wait.Holding is { } view)
            {
                _holding = default;
                var misplaced = new MisplacedKeys(_nodes, request, _options.CallAgent);
                if (await misplaced.DropAsync(view.Member, cancellationToken) is { } refusal)
                    throw new DiagnosticException(refusal);
                return null;
            }
            var moves = RemovalForecast.Moves(observed, request);
            var allMembers = new RebalanceRequest(DesiredCluster.Remaining(request.Staying.Name, moves.Members))
            {
                Departed = moves.Departed,
            };
            var options = _options.Moves with { OnlyOpenSlots = true };
            await new Rebalancer(_nodes, allMembers, options).RunAsync(cancellationToken);
            return null;
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return exception.Message;
        }
    }

    /// <summary>
    /// Plans the removal and its moves of slots, so that all refusals are known before anything is changed.
    /// </summary>
    private async Task<DrainPlan> PlanAsync(ObservedCluster observed, CancellationToken cancellationToken)
    {
        var removal = RemovalPlan.Plan(observed, request, _cleared);
        var fingerprint = ClusterFingerprint.OfOwners(observed);
        if (removal is RemovalResult.Gone)
            return new DrainPlan(removal, new RebalanceResult.Balanced(), fingerprint);
        if (removal is RemovalResult.NotReady wait)
        {
            return new DrainPlan(removal, new RebalanceResult.NotReady(wait.Reason), fingerprint)
            {
                IsUnreachable = observed.Unreachable.Any(),
            };
        }
        var moves = RemovalForecast.Moves(observed, request);
        var steps = removal is RemovalResult.Steps planned ? planned.Items : [];
        var load = await LoadReader.ReadAsync(_nodes, observed, _options.Moves.Method, cancellationToken);
        var (views, after) = RemovalForecast.AfterSwitchovers(observed, load, moves, steps);
        var counts = await OpenSlotReader.ReadAsync(_nodes, views, cancellationToken);
        return new DrainPlan(removal, RebalancePlanner.Plan(views, after, counts, moves), fingerprint);
    }

    private async Task CheckFirstAsync(ObservedCluster observed, CancellationToken cancellationToken)
    {
        var plan = await PlanAsync(observed, cancellationToken);
        if (!plan.Refusals.IsEmpty)
            throw Refusal(plan.Refusals);
        if (_options.ExpectedFingerprint is not { } expected || expected == plan.Fingerprint)
            return;
        throw Refusal([ServerErrors.PlanOutdated.At(
            $"Redis Cluster \"{request.Staying.Name}\"",
            $"The masters, epochs or slots have changed since the preview ({plan.Fingerprint}, not {expected}).")]);
    }

    private Exception Refusal(IReadOnlyList<Diagnostic> findings)
    {
        var refusal = new DiagnosticException(findings);
        return _done.Count == 0 ? refusal : Stopped(StoppedException.Explain(refusal), refusal);
    }

    private StoppedException Stopped(string reason, Exception? inner = null)
    {
        var state = _done.Count == 0
            ? "No step was finished."
            : $"The finished steps are kept: {DrainFormatter.Summary(_done)}.";
        var stopped = ServerErrors.ChangeStopped.At(
            _nodes.Where,
            $"Removing members stopped. {reason}",
            cause: state,
            remedy: "Running the command again continues from there.");
        return new([stopped], inner);
    }

    /// <summary>Adds the reasons why moving the slots would be refused, unless a master is lost meanwhile.</summary>
    private async Task<IReadOnlyList<Diagnostic>> AllRefusalsAsync(
        ObservedCluster observed, RemovalResult.Refused refused, CancellationToken cancellationToken)
    {
        try
        {
            var refusals = (await PlanAsync(observed, cancellationToken)).Refusals;
            return refusals.IsEmpty ? refused.Diagnostics : refusals;
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return refused.Diagnostics;
        }
    }

    /// <summary>
    /// Runs the plan's first phase. Returns null on success, or the error if a server or the network fails.
    /// </summary>
    private async Task<string?> TryAsync(
        ObservedCluster observed, RemovalResult.Steps plan, CancellationToken cancellationToken)
    {
        var executor = new DrainExecutor(_nodes, observed, _options);
        try
        {
            if (!_isChecked)
                await CheckFirstAsync(observed, cancellationToken);
            _isChecked = true;
            foreach (var move in plan.Next.OfType<RemovalStep.MoveSlots>())
                await MoveAsync(observed, move, cancellationToken);
            await Task.WhenAll(plan.Next.Where(step => step is not RemovalStep.MoveSlots).Select(async step =>
            {
                await executor.RunAsync(step, cancellationToken);
                if (step is RemovalStep.Reset reset)
                {
                    lock (_cleared)
                        _cleared.Add(reset.Member.Name);
                }

                Done(step);
            }));
            return null;
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return exception.Message;
        }
    }

    private async Task MoveAsync(
        ObservedCluster observed, RemovalStep.MoveSlots step, CancellationToken cancellationToken)
    {
        var rebalancer = new Rebalancer(_nodes, RemovalForecast.Moves(observed, request), _options.Moves);
        try
        {
            _moves.AddRange((await rebalancer.RunAsync(cancellationToken)).Moves);
        }
        catch (DiagnosticException exception)
        {
            throw Refusal(exception.Diagnostics);
        }
        Done(step);
    }

    private void Done(RemovalStep step)
    {
        lock (_done)
            _done.Add(step);
        _options.StepDone?.Invoke(step);
    }
}

/// <summary>
/// The result of a finished removal: no remaining member knows the removed members any more, and the removed members
/// own no slots and hold no keys.
/// </summary>
/// <param name="Observed">The last views of all members.</param>
/// <param name="Done">The finished steps.</param>
/// <param name="Moves">The moves of slots, with the real numbers of keys and bytes.</param>
/// <param name="Unreached">Members that don't answer, so that their disks weren't emptied.</param>
/// <param name="Elapsed">Time from the first to the last observation.</param>
public sealed record DrainOutcome(
    ObservedCluster Observed, ImmutableArray<RemovalStep> Done, ImmutableArray<SlotMove> Moves,
    ImmutableArray<Member> Unreached, TimeSpan Elapsed)
{
    /// <summary>The sums of all moves.</summary>
    public MoveTotals Totals => MoveTotals.From(Moves);
}

/// <summary>The plan for removing members.</summary>
/// <param name="Removal">The steps, or why there are none.</param>
/// <param name="Moves">The moves of slots after the switchovers; balanced if nothing moves.</param>
/// <param name="Fingerprint">The digest of the masters that own slots:
/// <see cref="ClusterFingerprint.OfOwners"/>.</param>
public sealed record DrainPlan(RemovalResult Removal, RebalanceResult Moves, string Fingerprint)
{
    /// <summary>Whether a member didn't answer, so that planning again at once is useless.</summary>
    public bool IsUnreachable { get; init; }

    /// <summary>The reasons for a refusal; empty if there is none.</summary>
    public ImmutableArray<Diagnostic> Refusals
    {
        get
        {
            var ofRemoval = Removal is RemovalResult.Refused removal ? removal.Diagnostics : [];
            var ofMoves = Moves is RebalanceResult.Refused moves ? moves.Diagnostics : [];
            return [.. ofRemoval.Concat(ofMoves).DistinctBy(finding => finding.ToString())];
        }
    }
}
