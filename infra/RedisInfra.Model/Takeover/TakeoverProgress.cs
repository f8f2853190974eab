using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover;

/// <summary>Says how far a takeover has come, what is wrong with it, and which step is next.</summary>
/// <param name="Record">The takeover's record; null before the first copy, and after a rehearsal.</param>
/// <param name="Source">What has happened to the source since the switch.</param>
public sealed record TakeoverProgress(TakeoverRequest Request, TakeoverRecord? Record, SourceState Source)
{
    /// <summary>What <c>up</c> still has to do, as a clause; null if nothing.</summary>
    public string? Work => Record?.Stage switch
    {
        null or TakeoverStage.Copying => "copies the keys",
        TakeoverStage.Switching => "finishes the interrupted switch",
        TakeoverStage.RestartingSource => "reverts the interrupted rollback",
        TakeoverStage.RollingBack or TakeoverStage.RolledBack => "refuses to go on",
        _ when Source.HasReturned => "fences and stops the old servers again",
        _ when Source.Services.Count > 0 =>
            $"switches {Amounts.List(Source.Services.Select(drift => drift.Service))} to this deployment again",
        _ => null,
    };

    private string Where => Request.Target.Name;

    private string RollbackCommand => $"`redisinfra takeover rollback {Request.Target.Deployment}`";

    /// <summary>The findings for <c>status</c>. If nothing is wrong, the only one is the next step.</summary>
    /// <param name="isHealthy">Whether the deployment is known to work. Only then may the source be removed.</param>
    public IReadOnlyList<Finding> Findings(bool isHealthy) => Record?.Stage switch
    {
        null when Request.Rehearse => NextStep(
            HealthLevel.Ok, "The takeover is only rehearsed, so clients still use the old servers.",
            "To switch them, remove takeover.rehearse, and run `redisinfra up`."),
        null or TakeoverStage.Copying when Record is not { Old: [_, ..] } => NextStep(
            HealthLevel.AtRisk, "The copy of the keys hasn't finished, so clients still use the old servers.",
            "Unless an update is running, run `redisinfra up`."),
        TakeoverStage.Copying or TakeoverStage.Switching =>
            [new(HealthLevel.Failing, TakeoverErrors.SwitchInterrupted.At(Where))],
        TakeoverStage.Switched when Faults().Any() => [.. Faults()],
        TakeoverStage.Switched when !isHealthy => NextStep(
            HealthLevel.Ok, "Clients use this deployment.",
            $"Keep the old servers until it works. {RollbackCommand} goes back, and loses the newer writes."),
        TakeoverStage.Switched => NextStep(HealthLevel.Ok, DescribeSwitch(), CleanUp()),
        _ => [new(HealthLevel.Failing, DescribeRollback())],
    };

    /// <summary>What a rollback that has begun or ended means for the deployment.</summary>
    public Diagnostic DescribeRollback() => Record?.Stage switch
    {
        TakeoverStage.RolledBack => TakeoverErrors.RolledBack.At(Where),
        TakeoverStage.RollingBack =>
            TakeoverErrors.RollbackInterrupted.At(Where, remedy: $"Run {RollbackCommand} again now."),
        _ => TakeoverErrors.RollbackInterrupted.At(
            Where, remedy: $"Run {RollbackCommand} again now, or `redisinfra up` to stay with this deployment."),
    };

    private string DescribeSwitch() => Record is { WasWritableAgain: true }
        ? "Clients use this deployment, but the old servers may have writes from after the switch."
        : "Clients use this deployment.";

    private string CleanUp()
    {
        if (Request.Deployment is { } old)
            return $"When your applications work, remove {old} together with `takeover`, and keep `serviceAliases`.";
        if (Source.Remaining.Count == 0)
            return "When you no longer need the old servers, remove `takeover`, and keep `serviceAliases`.";

        var objects = string.Join(", ", Source.Remaining);
        return $"When your applications work, remove the old installation ({objects}). That can delete the switched "
            + "Services, unless you follow " + Docs.Link("docs/how-to/take-over.md#clean-up.");
    }

    private Finding[] NextStep(HealthLevel level, string state, string step) =>
        [new(level, TakeoverErrors.NextStep.At(Where, state, remedy: step))];

    private IEnumerable<Finding> Faults()
    {
        if (Record is { IsFromMarker: true })
            yield return new(HealthLevel.Unknown, TakeoverRecord.Lost(Where));

        foreach (var (service, diversion, _) in Source.Services)
        {
            var reverted = TakeoverErrors.SwitchUndone.At(
                Where,
                $"The Service {service} was changed or deleted after the switch.",
                cause: "Helm, Argo CD and Flux do that as long as they render the old Redis. Clients may be unable "
                    + "to connect.",
                remedy: "Run `redisinfra up`, which repairs the Service. Then remove the old installation.");
            yield return new(HealthLevel.Failing, diversion?.Describe(Where) ?? reverted);
        }

        if (Source.Writable.Count > 0)
        {
            var text = $"These old servers take writes again: {Names(Source.Writable)}.";
            yield return new(HealthLevel.Failing, TakeoverErrors.SwitchUndone.At(Where, text));
        }
        else if (Source.NotStopped.Count > 0)
        {
            var text = $"These old pods aren't stopped: {Amounts.List(Source.NotStopped)}.";
            yield return new(HealthLevel.Failing, TakeoverErrors.SwitchUndone.At(Where, text));
        }
        else if (Source.Unreachable.Count > 0)
        {
            var text = $"The fence of these old servers couldn't be checked: {Names(Source.Unreachable)}.";
            yield return new(HealthLevel.Unknown, TakeoverErrors.OldServerMayReturn.At(Where, text));
        }
    }

    private static string Names(IEnumerable<ServerLocation> servers) =>
        Amounts.List(servers.Select(server => $"{server}"));
}
