using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Takeover;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// The DataImportCheck of a takeover: comes before the servers, and refuses a takeover that can't be done. It also
/// cleans up after an interrupted takeover, which isn't in the state, as early as possible: the source may be fenced.
/// </summary>
internal sealed class TakeoverCheckStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImportCheck, TakeoverSpec, TakeoverInputs>(inputs => new(inputs)), IStrategy
{
    private static string UncheckedClientsRemedy =>
        "Correct that, or check the clients yourself before the switch: see "
        + Docs.Link("docs/reference/takeover-sources.md#clients.");

    private static readonly TimeSpan s_previewTimeout = TimeSpan.FromMinutes(2);

    public string Kind => TakeoverSpec.Kind;

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, TakeoverInputs inputs, CancellationToken cancellationToken) =>
        inputs.IsUnfinishedAsync(environment, log, request.Urn, cancellationToken);

    protected override Task PreviewUnknownAsync(Urn urn) =>
        UncheckedAsync(urn, new FailureReason("some arguments aren't known yet"));

    protected override Task PreviewAsync(Change<TakeoverInputs> change, CancellationToken cancellationToken) =>
        environment.TryAsync(
            s_previewTimeout,
            cancellationToken => change.Inputs.ApplyAsync(
                environment, log, change, (run, deadline) => PreviewAsync(change.Urn, run, deadline),
                cancellationToken),
            why => UncheckedAsync(change.Urn, why), cancellationToken);

    protected override Task RunAsync(Change<TakeoverInputs> change, CancellationToken cancellationToken) =>
        change.Inputs.ApplyAsync(
            environment, log, change,
            async (run, cancellationToken) =>
            {
                if (await run.RecoverAsync(cancellationToken) is { } summary)
                    await log.InfoAsync(change.Urn, $"finished the interrupted switch. {summary}");
                if (await run.PlanAsync(TakeoverRun.Timeout, cancellationToken) is { } plan)
                    await ReportAsync(change.Urn, plan);
            },
            cancellationToken);

    protected override Task RemoveAsync(Urn urn, TakeoverInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            _ => inputs.RunAsync(
                environment, log, urn, (run, cancellationToken) => run.ForgetAsync(cancellationToken),
                cancellationToken),
            why => log.UncheckedAsync(urn, "what is left of the takeover", why), cancellationToken);

    private async Task PreviewAsync(Urn urn, TakeoverRun run, CancellationToken cancellationToken)
    {
        if (await run.PlanAsync(TimeSpan.Zero, cancellationToken) is { } plan)
            await ReportAsync(urn, plan);
        else
            await ReportAsync(urn, await run.ReadProgressAsync(cancellationToken));
    }

    private async Task ReportAsync(Urn urn, TakeoverProgress progress)
    {
        if (progress.Record is { IsSourceValidAgain: true })
            throw new DiagnosticException(progress.DescribeRollback());
        if (progress.Work is { } work)
            await log.InfoAsync(urn, EffectKind.Data, work);
        foreach (var diversion in progress.Source.Diversions)
            await log.WarnAsync(urn, EffectKind.DataLoss, $"switching back leaves behind {diversion.Loss}");
        progress.Source.RequireConsent(progress.Request);
    }

    private async Task ReportAsync(Urn urn, TakeoverPlan plan)
    {
        await log.InfoAsync(urn, EffectKind.Data, plan.Summary);
        await log.InfoAsync(urn, string.Join('\n', plan.Facts));
        foreach (var warning in plan.Warnings)
            await log.WarnAsync(urn, EffectKind.Data, warning.TrimEnd('.'));
        foreach (var (what, why) in plan.Unchecked)
            await log.UncheckedAsync(urn, what, new FailureReason(why), UncheckedClientsRemedy);
        if (plan.SwitchRefusals.Count > 0)
        {
            var reasons = Amounts.Count(plan.SwitchRefusals.Count, "reason");
            await log.WarnAsync(urn, EffectKind.Data, $"the switch would be refused, for {reasons}");
        }

        foreach (var refusal in plan.SwitchRefusals)
            await log.WarnAsync(urn, EffectKind.Data, $"{refusal with { Severity = Severity.Warning }}");
        if (plan.Refusals.Count > 0)
            throw new DiagnosticException(plan.Refusals);
    }

    private Task UncheckedAsync(Urn urn, FailureReason why) => log.UncheckedAsync(
        urn, "the takeover", why, remedy: "It is checked again before up creates a server.");
}
