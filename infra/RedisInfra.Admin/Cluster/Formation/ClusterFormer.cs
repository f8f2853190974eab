using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>
/// Forms the declared cluster, finishes an interrupted run, or adopts an existing cluster: it observes, plans and acts
/// until the cluster is formed. It may be killed at any point; the next run continues.
/// </summary>
public sealed class ClusterFormer(INodes nodes, DesiredCluster desired, FormerOptions? options = null)
{
    private readonly FormerOptions _options = options ?? new FormerOptions();
    private readonly List<FormationStep> _done = [];

    /// <summary>Forms the cluster.</summary>
    /// <exception cref="DiagnosticException">Forming is refused; nothing was changed after the reason was
    /// found.</exception>
    /// <exception cref="StoppedException">The cluster wasn't formed in time.</exception>
    public async Task<FormationOutcome> FormAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait($"{desired.Name} to form", _options.Timeout, _options.RetryPause, nodes.Time);
        long? formingSince = null;
        var resumed = false;
        var reason = "";
        while (true)
        {
            var observed = await nodes.ObserveAsync(desired, cancellationToken);
            if (formingSince is null && !observed.Unreachable.Any())
                formingSince = nodes.Time.GetTimestamp();
            switch (FormationPlan.Plan(observed, desired))
            {
                case FormationResult.Refused refused:
                    throw new DiagnosticException(refused.Diagnostics);
                case FormationResult.Formed:
                    return Outcome(observed, resumed, [], formingSince);
                case FormationResult.Adopt adopt:
                    return Outcome(observed, resumed, adopt.Differences, formingSince);
                case FormationResult.NotReady notReady:
                    if (notReady.Reason != reason)
                        _options.Report?.Invoke($"waiting: {notReady.Reason}");
                    reason = notReady.Reason;
                    break;
                case FormationResult.Steps plan:
                    resumed |= plan.IsResumed && _done.Count == 0;
                    if (await TryAsync(observed, plan, cancellationToken) is not { } failure)
                        continue;
                    _options.Report?.Invoke($"waiting: {failure}");
                    reason = failure;
                    break;
            }
            if (!await wait.TryPauseAsync(cancellationToken))
                throw TimedOut(reason);
        }
    }

    private FormationOutcome Outcome(
        ObservedCluster observed, bool resumed, ImmutableArray<Diagnostic> differences, long? since) =>
        new(observed, [.. _done], resumed, differences, nodes.Time.GetElapsedTime(since ?? 0));

    /// <summary>
    /// Carries out a plan. Returns null on success, or the error if a server or the network fails; the next plan then
    /// starts from the new state.
    /// </summary>
    private async Task<string?> TryAsync(
        ObservedCluster observed, FormationResult.Steps plan, CancellationToken cancellationToken)
    {
        var executor = new FormationExecutor(nodes, desired, _options);
        var finished = false;
        try
        {
            foreach (var phase in plan.Items.GroupBy(step => step.Phase))
                await executor.RunPhaseAsync(observed, phase, Done, cancellationToken);
            finished = true;
            return null;
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return exception.Message;
        }
        finally
        {
            if (!finished)
                await RestoreAsync(executor, observed, plan);
        }
    }

    /// <summary>
    /// Restores cluster-node-timeout after any failure, because with the short timeout used during forming, a brief
    /// delay causes a failover. A cancelled run has no time to observe again, so it uses the last phase of its plan.
    /// </summary>
    private async Task RestoreAsync(FormationExecutor executor, ObservedCluster observed, FormationResult.Steps plan)
    {
        using var deadline = new CancellationTokenSource(_options.RestoreTimeout, nodes.Time);
        var restores = plan.Items.Where(step => step.Phase == FormationPhase.Restore).Select(async step =>
        {
            try
            {
                await executor.RunPhaseAsync(observed, [step], _ => { }, deadline.Token);
            }
            catch (Exception exception)
                when (exception.IsRequestFailure() || exception is OperationCanceledException)
            {
                // The member can't be reached now; the next plan will see and correct its timeout.
            }
        });
        await Task.WhenAll(restores);
    }

    private void Done(FormationStep step)
    {
        lock (_done)
            _done.Add(step);
        _options.StepDone?.Invoke(step);
    }

    private StoppedException TimedOut(string reason)
    {
        var state = _done.Count == 0
            ? "Nothing was changed."
            : $"The finished steps are kept: {FormationFormatter.Summary(_done)}.";
        return new([ServerErrors.ChangeStopped.At(
            $"Redis Cluster \"{desired.Name}\"",
            $"The cluster wasn't formed in time. {StoppedException.Explain(reason)}",
            cause: state,
            remedy: "Running the command again continues from there.")]);
    }
}

/// <summary>The result of forming a cluster.</summary>
/// <param name="Observed">The last views of all members, which agree.</param>
/// <param name="Done">The finished steps; none if the cluster already existed.</param>
/// <param name="IsResumed">Whether an earlier run was interrupted.</param>
/// <param name="Differences">Differences from a new cluster that aren't errors.</param>
/// <param name="Elapsed">Time from the first observation with all members to their agreement.</param>
public sealed record FormationOutcome(
    ObservedCluster Observed, ImmutableArray<FormationStep> Done, bool IsResumed,
    ImmutableArray<Diagnostic> Differences, TimeSpan Elapsed)
{
    /// <summary>Whether the cluster already existed, so that nothing was formed.</summary>
    public bool IsAdopted => !IsResumed && !Done.Any(step => step is FormationStep.AddSlots or FormationStep.Meet);
}
