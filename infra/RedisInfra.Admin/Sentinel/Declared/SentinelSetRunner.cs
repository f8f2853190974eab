using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>Observes, plans and acts until nothing is left to do. A later run continues an interrupted one.</summary>
public sealed class SentinelSetRunner(
    SentinelNodes nodes, Func<CancellationToken, Task<ObservedSet>> observe, Func<ObservedSet, SentinelSetPlan> plan,
    SentinelSetOptions options)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(300);

    private readonly SentinelSetSteps _steps = new(nodes, options);
    private readonly List<SentinelSetStep> _done = [];
    private string _lastMessage = "";

    /// <summary>Runs until the set is as declared.</summary>
    /// <exception cref="DiagnosticException">The change is refused; nothing more was changed.</exception>
    /// <exception cref="StoppedException">The run stopped before its end.</exception>
    public async Task<SentinelSetOutcome> RunAsync(CancellationToken cancellationToken)
    {
        var start = nodes.Time.GetTimestamp();
        var nextStep = new Wait("the next step of the Sentinel set", options.Timeout, s_pollInterval, nodes.Time);
        while (true)
        {
            var observed = await observe(cancellationToken);
            switch (plan(observed))
            {
                case SentinelSetPlan.Settled:
                    return new SentinelSetOutcome(observed, [.. _done], nodes.Time.GetElapsedTime(start));
                case SentinelSetPlan.Refused refused:
                    throw new DiagnosticException(refused.Reasons);
                case SentinelSetPlan.NotReady waiting:
                    await WaitAsync(observed, waiting.Reasons, nextStep, cancellationToken);
                    break;
                case SentinelSetPlan.Steps steps:
                    if (await RunStepsAsync(observed, steps.All, cancellationToken))
                        nextStep.Renew();
                    else
                        await WaitAsync(observed, [], nextStep, cancellationToken);
                    break;
            }
        }
    }

    private async Task WaitAsync(
        ObservedSet observed, ImmutableArray<Diagnostic> reasons, Wait wait, CancellationToken cancellationToken)
    {
        var message = reasons.IsEmpty ? "" : $"waiting: {reasons[0].Where}: {reasons[0].Text}";
        if (message.Length > 0 && message != _lastMessage)
            options.Report(message);
        _lastMessage = message;
        if (await wait.TryPauseAsync(cancellationToken))
            return;

        var stopped = ServerErrors.ChangeStopped.At(
            $"master \"{observed.MasterName}\"",
            $"There was no progress for {Amounts.About(options.Timeout)}.",
            cause: reasons.IsEmpty ? "The last step had no effect." : "The following errors say why.",
            remedy: "Remove the cause, and run up again: it continues.");
        throw new StoppedException([stopped, .. reasons]);
    }

    /// <summary>
    /// Takes the steps, and returns whether any of them was new. It stops after a step that affects the whole set,
    /// because the set must then be observed again.
    /// </summary>
    private async Task<bool> RunStepsAsync(
        ObservedSet observed, ImmutableArray<SentinelSetStep> steps, CancellationToken cancellationToken)
    {
        var hasProgress = false;
        foreach (var step in steps)
        {
            options.Step(step);
            try
            {
                await _steps.RunAsync(observed, step, cancellationToken);
            }
            catch (Exception exception) when (exception.IsRequestFailure())
            {
                var stopped = ServerErrors.ChangeStopped.At(
                    $"master \"{observed.MasterName}\"",
                    $"This step failed: {SentinelSetStepText.Format(step, name => name)}.",
                    cause: StoppedException.Explain(exception),
                    remedy: "Run up again: it continues.");
                throw new StoppedException([stopped], exception);
            }
            hasProgress |= !_done.Contains(step);
            _done.Add(step);
            if (step is SentinelSetStep.Heard or SentinelSetStep.Switchover)
                break;
        }
        return hasProgress;
    }
}

/// <summary>Options for draining or verifying a declared set.</summary>
public sealed record SentinelSetOptions
{
    /// <summary>The time limit for waiting for Sentinel or a pod. 2 min by default.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Makes the agent of the master at this "host:port" switch over. Only a drain needs it.</summary>
    public Func<string, CancellationToken, Task> SwitchOver { get; init; } =
        (master, _) => throw new IOException($"{master} has no agent that could switch over");

    /// <summary>Receives each step before it is taken.</summary>
    public Action<SentinelSetStep> Step { get; init; } = _ => { };

    /// <summary>Receives reasons for waiting.</summary>
    public Action<string> Report { get; init; } = _ => { };
}

/// <summary>The result of draining or verifying a set.</summary>
/// <param name="Seen">The last observation.</param>
/// <param name="Done">The steps that were taken.</param>
/// <param name="Elapsed">The duration.</param>
public sealed record SentinelSetOutcome(ObservedSet Seen, ImmutableArray<SentinelSetStep> Done, TimeSpan Elapsed);
