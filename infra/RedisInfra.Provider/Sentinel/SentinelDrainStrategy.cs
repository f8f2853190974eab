using RedisInfra.Model.Errors;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Sentinel;

/// <summary>
/// The Drain of a Sentinel set: members that leave aren't promoted any more, and if the master leaves, a switchover
/// comes first.
/// </summary>
internal sealed class SentinelDrainStrategy(ProviderEnvironment environment, EngineLog log)
    : DrainStrategy<DeclaredSet>(environment, log)
{
    private readonly SentinelWork _work = new(environment, log);

    protected override bool IsIdentifiedByName => true;

    protected override async Task PreviewDrainAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var old = change.OldInputs;
        await NodeGuard.RefuseResizeAsync(Environment, change, cancellationToken);
        if (old is null || inputs.Spec.Leaving(old.Spec).IsEmpty)
            return;
        string? shownMaster = null;
        SentinelSetPlan Plan(ObservedSet observed)
        {
            if (observed.Master is { } master)
                shownMaster = old.Spec.NameOf(master.Endpoint);
            return SentinelDrainPlanner.Plan(observed, old.Spec, inputs.Spec);
        }

        await _work.PreviewAsync(change, inputs.Spec.Leaving(old.Spec), old.Spec,
            $"{FormatLeaving(old, inputs)} leave; the steps before that are unknown until deployed", Plan,
            cancellationToken);
        if (shownMaster is not null)
            await Environment.PlanFile.BindAsync(change.Urn, PlanKey(old), shownMaster, cancellationToken);
    }

    /// <summary>Does nothing for a new set, which has no earlier members that could leave.</summary>
    protected override async Task DrainAsync(Change<SentinelInputs> change, CancellationToken cancellationToken)
    {
        await NodeGuard.RefuseResizeAsync(Environment, change, cancellationToken);
        if (change.OldInputs is not { } old || change.Inputs.Spec.Leaving(old.Spec).IsEmpty)
            return;

        var staying = old.Spec.AllPods.Intersect(change.Inputs.Spec.AllPods).ToHashSet();
        await NodeGuard.For(Environment, change.Inputs).GuardAsync(
            pod => staying.Contains(pod.Name), stop => RemoveMembersAsync(change, old, stop),
            () => "No pod was removed.", cancellationToken);
    }

    private static string PlanKey(SentinelInputs inputs) => $"{inputs.Id} master";

    private async Task RemoveMembersAsync(
        Change<SentinelInputs> change, SentinelInputs old, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        var shown = await Environment.PlanFile.FindShownAsync(urn, PlanKey(old), cancellationToken);
        SentinelSetPlan Plan(ObservedSet observed)
        {
            if (observed.Master is { } master)
            {
                var actual = old.Spec.NameOf(master.Endpoint);
                if (shown is not null && actual != shown)
                    return new SentinelSetPlan.Refused([PlanOutdated(inputs, shown, actual)]);
                shown = null; // Later steps may change the master.
            }
            return SentinelDrainPlanner.Plan(observed, old.Spec, inputs.Spec);
        }

        // The old access has the new login as its fallback, for servers that have the new passwords already.
        await using var session = await SentinelSession.OpenAsync(
            Environment, inputs with { Access = old.Access, Kubernetes = old.Kubernetes },
            old.Spec.Members.Concat(old.Spec.Sentinels), Timeouts.Update, cancellationToken);
        var outcome = await _work.RunAsync(change, session, old.Spec, Plan, cancellationToken);
        var hadSwitchover = outcome.Done.Any(step => step is SentinelSetStep.Switchover);
        var switchover = hadSwitchover ? "after a switchover, " : "";
        var masterName = inputs.Spec.NameOf(outcome.Seen.Master?.Endpoint ?? "");
        var leaving = FormatLeaving(old, inputs);
        await Log.InfoAsync(
            urn, $"{inputs.Spec.Where}: {leaving} can be removed: {switchover}the master is {masterName}");
    }

    private static Diagnostic PlanOutdated(SentinelInputs inputs, string shown, string actual) =>
        ServerErrors.PlanOutdated.At(inputs.Where, $"The master is {actual}, and the plan was shown for {shown}.");

    private static string FormatLeaving(SentinelInputs old, SentinelInputs inputs) =>
        Amounts.List(inputs.Spec.Leaving(old.Spec).Select(member => member.Name));
}
