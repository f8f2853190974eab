using Pulumi;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Stopping;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Compares an existing deployment with its last declaration before anything changes. An update reverts what others
/// have changed, so it may remove a server or switch a Service although the declaration is the same.
/// </summary>
internal sealed class OutsideChanges(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>
    /// The findings for which nothing has drifted. If no placement can be safe, a nightly check would fail for ever.
    /// The others are about data, and must not refuse the update that restores it or changes its retention.
    /// </summary>
    private static readonly DiagnosticDescriptor[] s_withoutEffect =
    [
        HealthErrors.NoSafePlacement, SharedErrors.KeysDropped, SharedErrors.RestoreUnfinished,
        SharedErrors.RetentionFailing,
    ];

    /// <summary>Reports the findings as effects.</summary>
    /// <returns>The reasons to refuse the update; null if they aren't known.</returns>
    public Task<IReadOnlyList<Diagnostic>?> ReviewAsync(
        Urn urn, PropertyBag oldInputs, PropertyBag newInputs, CancellationToken cancellationToken) =>
        environment.AskAsync<IReadOnlyList<Diagnostic>?>(
            Timeouts.Plan, deadline => ObserveAsync(urn, oldInputs, newInputs, deadline),
            why => log.UncheckedAsync(urn, "its objects", why), cancellationToken);

    private async Task<IReadOnlyList<Diagnostic>?> ObserveAsync(
        Urn urn, PropertyBag oldInputs, PropertyBag newInputs, CancellationToken cancellationToken)
    {
        if (oldInputs.Read<Declaration>(Declaration.InputName) is not { } last)
            return [];
        if (KubernetesSettings.In(newInputs) is not { Namespace.Length: > 0 } settings)
            return null;

        var target = newInputs.Read<Declaration>(Declaration.InputName) ?? last;
        var observer = new DeploymentObserver(environment, settings);
        var observed = last.With(last.ServicesAddedBy(target));
        var observation = await observer.ObserveWithAgentsAsync(observed, cancellationToken);
        if (StopEffects.Find(last, target, observation) is { } effect)
            await log.InfoAsync(urn, effect.Kind, effect.Text);

        var health = DeploymentHealth.EvaluateBeforeUpdate(last, target, observation);
        var allowed = newInputs.Read<string>(nameof(Components.Preflight.Args.AllowDataLoss)) ?? "";
        var losses = health.Losses(target).ToList();
        var faults = health.Findings.Where(finding => finding.Level != HealthLevel.Ok);
        var merged = Excerpt.Merge(
            faults, finding => finding.ToDiagnostic(), finding => (finding.Level, losses.Contains(finding)));
        foreach (var (finding, message) in merged)
            await log.WarnAsync(urn, Describe(finding, message, isLoss: losses.Contains(finding)));

        List<Diagnostic> refusals = [.. health.Refusals(target, allowed), .. Exposures(last, target, observation)];
        var isComplete = Kinds.Decisive.All(kind => observation.Knows(kind));
        return isComplete || refusals.Count > 0 ? refusals : null;
    }

    /// <summary>A Service that is declared as before isn't updated, so it never holds up a repair.</summary>
    private static IEnumerable<Diagnostic> Exposures(Declaration last, Declaration target, Observation observation)
    {
        var unchanged = last.Objects.Select(declared => declared.LoadBalancer?.Digest).ToHashSet();
        foreach (var service in target.OfKind(Kinds.Service))
        {
            if (service.LoadBalancer is not { } declared || unchanged.Contains(declared.Digest))
                continue;
            if (observation.Find(Kinds.Service, service.Name) is { } found
                && LoadBalancerPrivacy.CheckAnnotations(found, declared.Annotations) is { } refusal)
            {
                yield return refusal;
            }
        }
    }

    /// <summary>The warning about a finding, marked with the effect for which <c>--fail-on</c> looks.</summary>
    public static string Describe(Finding finding, Diagnostic message, bool isLoss)
    {
        if (s_withoutEffect.Any(descriptor => finding.Message.Is(descriptor)))
            return $"{message}";
        var kind = isLoss ? EffectKind.DataLoss : EffectOf(finding);
        return new Effect(kind, $"{message}").ToString();
    }

    private static EffectKind EffectOf(Finding finding)
    {
        if (finding.Level == HealthLevel.Unknown)
            return EffectKind.Unknown;
        var isAboutState = finding.Action is UpAction.Warn or UpAction.Fail;
        var isEdit = finding.Message.Is(HealthErrors.ObjectChanged) || finding.Message.Is(HealthErrors.FieldsAdded);
        return isAboutState && !isEdit ? EffectKind.Health : EffectKind.Drift;
    }
}
