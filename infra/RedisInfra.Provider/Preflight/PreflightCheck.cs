using Pulumi;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Checks before anything is created that the cluster has what the declared objects need. A cluster that can't be
/// reached refuses nothing, so previews work without one.
/// </summary>
internal sealed class PreflightCheck(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>The findings about everything in <paramref name="inputs"/> that is new since <paramref name="old"/>.
    /// </summary>
    public async Task<IReadOnlyList<Diagnostic>> RunAsync(
        Urn urn, PropertyBag old, PropertyBag inputs, CancellationToken cancellationToken)
    {
        if (KubernetesSettings.WithoutLabels(inputs).Find("kubernetes") is not { } access)
            return [];
        var allNeeds = DeploymentNeeds.From(inputs);
        var recorded = old.IsEmpty ? null : DeploymentNeeds.From(old);
        var subject = allNeeds.Subject;
        var settings = allNeeds.Kubernetes;
        var changed = await ChangedAsync(subject, old, allNeeds, cancellationToken);
        var isKnown = !old.IsEmpty && PropertyValues.SameNamespace(old, inputs);
        var needs = isKnown ? allNeeds.Since(recorded!) : allNeeds;
        var facts = new PreflightFacts();
        if (PropertyValues.HasUnknown(access) || settings is null or { Namespace: "" })
        {
            var unknown = new FailureReason("its kubeconfig, context or namespace isn't known yet");
            await SkippedAsync(urn, subject, "the cluster", unknown);
        }
        else if (!isKnown || needs.AsksCluster)
        {
            facts = await AskAsync(urn, subject, settings, needs, isKnown, cancellationToken);
        }

        var found = PreflightRules.Evaluate(
            subject, settings?.Namespace ?? "", needs, facts with { Now = environment.Time.GetUtcNow() });
        foreach (var warning in found.Where(finding => finding.Severity != Severity.Error))
            await log.WarnAsync(urn, $"{warning}");
        List<Diagnostic> findings = [.. changed, .. found.Where(finding => finding.Severity == Severity.Error)];
        // An unreachable cluster isn't reported here: it was reported above, or will be by the search for unready pods.
        var conflicts = await environment.AskAsync(
            Timeouts.Preview, deadline => ForeignObjects.FindAsync(environment, recorded, allNeeds, deadline),
            cancellationToken);
        findings.AddRange(conflicts ?? []);
        if (KubernetesSettings.In(inputs) is not { } declared
            || !LostState.IsPossible(KubernetesSettings.In(old), declared))
        {
            return findings;
        }

        // An unreachable cluster was reported above. The update repeats this check, and fails without an answer.
        if (await environment.AskAsync(
            Timeouts.Preview, deadline => LostState.FindAsync(environment, allNeeds, deadline),
            cancellationToken) is { } lost)
        {
            findings.Add(lost);
        }
        else if (LostState.IsAdopted(declared))
        {
            await log.UncheckedAsync(
                urn, "what the adoption changes", new FailureReason("the old state is lost"),
                remedy: "Make sure that the declaration is the one that was deployed last.");
        }

        return findings;
    }

    /// <summary>
    /// Findings about changes that would leave data behind. A component that an earlier run failed to create has no
    /// data, so its arguments may still be corrected. So may an NFS export on which no server has started.
    /// </summary>
    private async Task<IReadOnlyList<Diagnostic>> ChangedAsync(
        string subject, PropertyBag old, PreflightSpec needs, CancellationToken cancellationToken)
    {
        var recorded = DeploymentNeeds.From(old);
        var changed = PreflightRules.Changed(subject, recorded, needs).ToList();
        if (changed.Count == 0 || recorded.Kubernetes is not { } settings)
            return changed;

        // Pods that have never been ready count, too, because they would keep their PVCs from being replaced.
        var moved = recorded.Nfs.Where(use => PreflightRules.IsChanged(use.Key, recorded, needs)).ToList();
        if (moved.Count > 0)
        {
            if (!await FailedCreation.AreUnusedAsync(environment, settings, recorded, moved, cancellationToken))
                return changed;
            var others = recorded.Immutable.RemoveRange(moved.Select(use => use.Key));
            changed = [.. PreflightRules.Changed(subject, recorded with { Immutable = others }, needs)];
            if (changed.Count == 0)
                return [];
        }

        var isEmpty = await FailedCreation.IsProvedAsync(environment, settings, recorded, cancellationToken);
        return isEmpty ? [] : changed;
    }

    private async Task<PreflightFacts> AskAsync(
        Urn urn, string subject, KubernetesSettings settings, PreflightSpec needs, bool isKnown,
        CancellationToken cancellationToken) =>
        await environment.AskAsync(
            Timeouts.Preview,
            async deadline =>
            {
                var client = await environment.OpenKubernetes(settings, deadline);
                var facts = await new PreflightReader(client, settings.Namespace).ReadAsync(needs, deadline);
                if (facts.Gaps is [_, ..] gaps)
                {
                    await SkippedAsync(urn, subject, string.Join(", ", gaps.Select(gap => gap.What)),
                        new FailureReason(string.Join("; ", gaps.Select(gap => gap.Why).Distinct())));
                }
                return facts;
            },
            why => isKnown ? log.UncheckedAsync(urn, "the Kubernetes cluster", why)
                : SkippedAsync(urn, subject, "the cluster", why),
            cancellationToken) ?? new PreflightFacts();

    private Task SkippedAsync(Urn urn, string subject, string what, FailureReason why)
    {
        var text = $"RedisInfra couldn't check {what} in advance: {why.Text.TrimEnd('.')}.";
        return log.InfoAsync(urn, why.ToMessage(KubernetesErrors.NotCheckedYet.At(subject, text)));
    }
}
