using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;
using static RedisInfra.Provider.Changes.DataCheckInputs;

namespace RedisInfra.Provider.Changes;

/// <summary>
/// redisinfra:index:DataCheck: comes before the workloads of servers, and refuses a change after which they would lose
/// data or wouldn't start (ADR 0024). The engine calls its check in a preview, and again in the update.
/// </summary>
internal sealed class DataCheckResource(ProviderEnvironment environment, EngineLog log)
    : Resource<DataCheckInputs>(DataCheckInputs.Schema)
{
    /// <summary>Effects are only for the preview that has found them.</summary>
    public override DiffResponse Diff(DiffRequest request) => PropertyValues.Difference(
        OldOf(request.OldInputs, request.OldOutputs).Remove(EffectsName), request.NewInputs.Remove(EffectsName));

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, DataCheckInputs? inputs, List<CheckFailure> failures, CancellationToken cancellationToken)
    {
        var bag = request.NewInputs.Remove(EffectsName).SetItem(ChangeName, ChangeOf(request, inputs));
        var (urn, old) = (request.Urn, Read(request.OldInputs));
        if (Read(bag) is not { } declared)
        {
            if (old is not null)
                await log.UncheckedAsync(urn, new Unchecked("the data", "some arguments aren't known yet"));
            return bag;
        }

        // A preview of a new deployment works without a cluster. The update insists on an answer.
        var effects = await environment.AskAsync(
            old is null ? Timeouts.Preview : Timeouts.Plan, ReviewAsync,
            why => old is null ? Task.CompletedTask : log.UncheckedAsync(urn, new Unchecked("the data", why)),
            cancellationToken);
        return effects is [_, ..] ? bag.SetItem(EffectsName, PropertyValues.List(effects)) : bag;

        async Task<List<PropertyValue>> ReviewAsync(CancellationToken token)
        {
            await using var review = await RestartReview.OpenAsync(environment, declared, old, token);
            var found = new List<PropertyValue>();
            foreach (var risk in await review.LookAsync(token))
            {
                // While the change isn't known, neither is its code: the update asks for it.
                var refusal = risk.Kind == RiskKind.Outage ? risk.Finding : declared.Consent?.Refusal(risk);
                if (refusal is not null)
                {
                    failures.Add(new CheckFailure("", $"{refusal}"));
                    continue;
                }

                var text = $"{risk.Finding.What}, but {risk.Finding.Why}";
                found.Add(EffectOf(risk.Kind == RiskKind.Loss ? EffectKind.DataLoss : EffectKind.Unknown, text));
                await log.WarnAsync(urn, $"{risk.Finding.Code} {risk.Finding.Where}: {text}.");
            }

            if (review.Open is { } open)
                found.Add(EffectOf(EffectKind.Unknown, $"up finds out on trial, before any restart, {open}"));
            await log.UncheckedAsync(urn, review.Gaps);
            return found;
        }
    }

    /// <summary>Looks again, because a check goes on without an answer, and may not start a server on trial.</summary>
    protected override async Task RunAsync(Change<DataCheckInputs> change, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        var progress = new Progress<string>(text => log.Progress(change.Urn, $"trial: {text}"));
        await using var review = await RestartReview.OpenAsync(environment, change.Inputs, change.Old, either.Token);
        Refuse(await review.LookAsync(either.Token));
        if (review.NeedsTrial)
            Refuse(await review.TryAsync(progress, either.Token));
        await review.PrepareAsync(either.Token);

        void Refuse(IEnumerable<Risk> risks)
        {
            var refusals = risks.Select(change.Inputs.Consent!.Refusal).OfType<Diagnostic>()
                .Select(refusal => refusal with { Fix = $"No pod was restarted. {refusal.Fix}" }).ToList();
            if (refusals.Count > 0)
                throw new DiagnosticException(refusals);
        }
    }

    /// <summary>The id stays while the workloads do, so an interrupted change continues with the same consent.
    /// </summary>
    private static PropertyValue ChangeOf(CheckRequest request, DataCheckInputs? inputs) =>
        inputs?.Digests is not { } digests ? PropertyValue.Computed
        : request.OldInputs.Find(ChangeName) is { } last
            && PropertyValues.Same(request.OldInputs.Find("workloads"), request.NewInputs.Find("workloads")) ? last
        : new(Consent.Next(request.OldInputs.Text(ChangeName) ?? request.Urn, digests.Values.Order()));

    private static PropertyValue EffectOf(EffectKind kind, string text) =>
        PropertyValues.Map(("kind", new($"{kind}")), ("text", new(text)));
}
