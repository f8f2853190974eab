using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Repair;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Repair;

/// <summary>
/// Repairs a cluster as far as it is safe: it observes, plans and runs one phase until nothing is left to do. It may be
/// killed at any point; the next run reads the remaining work from the nodes.
/// </summary>
/// <param name="find">Discovers the cluster again, because members learn of more members when they meet.</param>
/// <param name="report">Receives each finished step, and each new reason for waiting.</param>
public sealed class ClusterRepairer(
    INodes nodes, Func<CancellationToken, Task<DiscoveredCluster>> find, Action<string>? report = null)
{
    /// <summary>The time limit until a step has an effect or the members settle by themselves.</summary>
    private static readonly TimeSpan s_settleTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The time after which a step without effect is repeated.</summary>
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);
    private readonly List<RepairStep> _done = [];

    private readonly MigrationLock _nodes = new(nodes, "Redis Cluster", [], options: null, report);

    /// <summary>Plans the first phase and the problems that need a person. Nothing is changed.</summary>
    public async Task<RepairPlan> PlanAsync(CancellationToken cancellationToken) =>
        (await ObserveAndPlanAsync(cancellationToken)).Plan;

    /// <summary>Repairs the cluster.</summary>
    /// <exception cref="StoppedException">It was cancelled, or a step couldn't be carried out.</exception>
    public async Task<RepairOutcome> RunAsync(CancellationToken cancellationToken)
    {
        var start = _nodes.Time.GetTimestamp();
        try
        {
            var left = await LoopAsync(cancellationToken);
            return new RepairOutcome([.. _done], left, _nodes.Time.GetElapsedTime(start));
        }
        catch (DiagnosticException refused)
        {
            return new RepairOutcome([.. _done], [.. refused.Diagnostics], _nodes.Time.GetElapsedTime(start));
        }
        catch (Exception exception)
            when (exception is OperationCanceledException or MoveStoppedException || exception.IsRequestFailure())
        {
            var reason = exception is OperationCanceledException
                ? StoppedException.Explain("it was cancelled")
                : StoppedException.Explain(exception);
            var state = _done.Count == 0
                ? "No step was finished."
                : $"It keeps {Amounts.Count(_done.Count, "finished step")}.";
            var stopped = ServerErrors.ChangeStopped.At(
                _nodes.Where,
                $"The repair stopped. {reason}",
                cause: state,
                remedy: "Running the command again continues from there.");
            throw new StoppedException([stopped], exception);
        }
        finally
        {
            await _nodes.LeaveAsync();
        }
    }

    /// <summary>Repeats until nothing more can be done; returns the remaining problems.</summary>
    private async Task<ImmutableArray<Diagnostic>> LoopAsync(CancellationToken cancellationToken)
    {
        var taken = new Dictionary<string, long>(StringComparer.Ordinal);
        var nextStep = new Wait("the next step of the repair", s_settleTimeout, s_pollInterval, _nodes.Time);
        var lastReason = "";
        while (true)
        {
            var (cluster, plan) = await ObserveAndPlanAsync(cancellationToken);
            if (plan.Steps.IsEmpty && plan.Waiting is null)
                return plan.UnrepairedProblems;
            if (!plan.Steps.IsEmpty && !_nodes.IsHeld)
            {
                await _nodes.EnterAsync(cancellationToken);
                continue; // Another run may have changed the cluster since it was observed.
            }
            var due = plan.Steps.Where(IsDue).ToList();
            foreach (var step in due)
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (await TryAsync(cluster, step, cancellationToken) is { IsEmpty: false } refused)
                    return [.. plan.UnrepairedProblems, .. refused];
                if (!taken.ContainsKey(RepairFormatter.Step(step)))
                {
                    nextStep.Renew();
                    _done.Add(step);
                    report?.Invoke($"done: {RepairFormatter.Step(step)}");
                }
                taken[RepairFormatter.Step(step)] = _nodes.Time.GetTimestamp();
            }
            var reason = plan.Waiting ?? $"this step has had no effect yet: {RepairFormatter.Step(plan.Steps[0])}";
            if (due.Count == 0 && reason != lastReason)
            {
                lastReason = reason;
                report?.Invoke($"waiting: {reason}");
            }

            if (!await nextStep.TryPauseAsync(cancellationToken))
                return [.. plan.UnrepairedProblems, Unsettled(reason)];
        }

        bool IsDue(RepairStep step)
        {
            if (!taken.TryGetValue(RepairFormatter.Step(step), out var takenAt))
                return true;
            return _nodes.Time.GetElapsedTime(takenAt) > s_repeatAfter;
        }
    }

    private async Task<(DiscoveredCluster Cluster, RepairPlan Plan)> ObserveAndPlanAsync(
        CancellationToken cancellationToken)
    {
        var cluster = await find(cancellationToken);
        _nodes.Where = $"Redis Cluster at {cluster.Name}";
        _nodes.Members = cluster.Members;
        // Members that disagree are repaired here, and the plan itself reports members that are unreachable.
        var foreign = cluster.Problems
            .Where(finding => !finding.Is(CommandLineErrors.MembersDisagree))
            .Where(finding => !finding.Is(CommandLineErrors.MemberUnreachable))
            .ToImmutableArray();
        // The members belong to two clusters or refuse the connection, so no plan would be safe.
        if (foreign.Any(finding => finding.Severity == Severity.Error))
            return (cluster, new RepairPlan([], foreign, null));
        var counts = await OpenSlotReader.ReadAsync(_nodes, cluster.Observed, cancellationToken);
        var plan = RepairPlanner.Plan(_nodes.Where, cluster.Observed, counts);
        if (!plan.Steps.IsEmpty || plan.Waiting is not null)
            return (cluster, plan);
        var stranded = await StrandedKeys.FindAsync(
            _nodes, _nodes.Where, cluster.Observed, cluster.Members, cancellationToken);
        return (cluster, plan with { UnrepairedProblems = [.. plan.UnrepairedProblems, .. stranded] });
    }

    /// <summary>
    /// Takes a step. Returns the reasons if it is refused, and otherwise an empty array. If the step's members have
    /// changed, a new plan is made.
    /// </summary>
    private async Task<ImmutableArray<Diagnostic>> TryAsync(
        DiscoveredCluster cluster, RepairStep step, CancellationToken cancellationToken)
    {
        switch (step)
        {
            case RepairStep.Meet meet:
                await SendAsync(meet.At, ["CLUSTER", "MEET", meet.Ip, $"{meet.Port}", $"{meet.BusPort}"],
                    cancellationToken);
                return [];
            case RepairStep.Replicate follow:
                var id = cluster.Observed.ViewOf(follow.Master)!.Self.Id;
                await SendAsync(follow.Replica, ["CLUSTER", "REPLICATE", id.Value], cancellationToken);
                return [];
            case RepairStep.AllowReplicaMigration:
                await ReplicaMigrationGuard.RestoreAfterKilledRunAsync(_nodes, cluster.Observed);
                return [];
            case RepairStep.FinishOpenSlots:
                return await FinishAsync(cluster, cancellationToken);
            default: throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name}");
        }
    }

    private async Task SendAsync(Member member, string[] words, CancellationToken cancellationToken) =>
        await _nodes.ExecuteAsync(member, [RespCommand.Create(words)], cancellationToken);

    private async Task<ImmutableArray<Diagnostic>> FinishAsync(
        DiscoveredCluster cluster, CancellationToken cancellationToken)
    {
        var request = new RebalanceRequest(DesiredCluster.Remaining(cluster.Name, cluster.Members));
        try
        {
            var moves = new MoveOptions { OnlyOpenSlots = true, Report = report };
            await new Rebalancer(_nodes, request, moves).RunAsync(cancellationToken);
            return [];
        }
        catch (DiagnosticException refused)
        {
            return [.. refused.Diagnostics];
        }
    }

    private Diagnostic Unsettled(string reason) => ServerErrors.ChangeStopped.At(
        _nodes.Where,
        $"The repair made no progress for {s_settleTimeout.TotalSeconds:0} s.",
        cause: StoppedException.Explain(reason),
        remedy: "Check the log and the network of that member, and run the command again.");
}

/// <summary>The result of a repair.</summary>
/// <param name="Done">The finished steps.</param>
/// <param name="Left">Problems that weren't repaired or haven't settled.</param>
/// <param name="Elapsed">Time from the first to the last observation.</param>
public sealed record RepairOutcome(
    ImmutableArray<RepairStep> Done, ImmutableArray<Diagnostic> Left, TimeSpan Elapsed)
{
    /// <summary>Whether no errors are left; there may be warnings.</summary>
    public bool IsSound => Left.All(finding => finding.Severity != Severity.Error);
}
