using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using Alias = RedisInfra.Model.Takeover.Services.Alias;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// redisinfra:index:Aliases: manages the Services that give a deployment additional names, and the Secrets that
/// predecessors with these names have left. It leaves a Service of another owner alone: only a takeover changes such a
/// Service. One of our Services that leads to other servers is only switched back with consent, because these servers
/// may have writes.
/// </summary>
internal sealed class AliasesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Aliases, AliasRoutes>
{
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<AliasRoutes> inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var aliases = await ServicesOf(client, inputs).ReadAsync(isTls: null, cancellationToken);
        await log.DriftAsync(request.Urn, Foreign(inputs, aliases));
        var kept = await SecretsOf(client, inputs).ListAsync(inputs.Spec.ServiceNames, cancellationToken);
        return aliases.Any(alias => !alias.IsForeign && !alias.IsUpToDate)
            || kept.Any(secret => secret.IsOutdated(OwnSecretsIn(inputs)));
    }

    protected override async Task PreviewAsync(
        Change<SpecInputs<AliasRoutes>> change, CancellationToken cancellationToken)
    {
        foreach (var (ns, name) in Removed(change))
            await log.WarnAsync(change.Urn, $"the Service {ns}/{name} is deleted: its clients lose their servers");
        await environment.TryAsync(
            change.IsNew ? Timeouts.Preview : Timeouts.Plan,
            async deadline =>
            {
                var client = await environment.OpenKubernetes(change.Inputs.Kubernetes, deadline);
                var services = ServicesOf(client, change.Inputs);
                await RequireConsentAsync(change, services, await services.ReadAsync(isTls: null, deadline), deadline);
                foreach (var secret in await SecretsOf(client, change.Inputs).ListAsync(Removed(change), deadline))
                    await log.WarnAsync(change.Urn, $"the Secret {secret} is deleted: pods that use it can't start");
            },
            why => log.UncheckedUnlessNewAsync(change, "where its aliases lead", why), cancellationToken);
    }

    protected override async Task RunAsync(Change<SpecInputs<AliasRoutes>> change, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(change.Inputs.Kubernetes, cancellationToken);
        var services = ServicesOf(client, change.Inputs);
        var aliases = await services.ReadAsync(isTls: null, cancellationToken);
        foreach (var warning in Foreign(change.Inputs, aliases))
            await log.WarnAsync(change.Urn, $"{warning}");
        foreach (var (alias, diversion) in await RequireConsentAsync(change, services, aliases, cancellationToken))
        {
            await services.NoteFormerPodsAsync(alias, diversion, cancellationToken);
            await log.WarnAsync(change.Urn, $"{TakeoverErrors.FormerPodsRun.At($"{alias}")}");
        }

        foreach (var alias in aliases.Where(alias => !alias.IsForeign))
            await services.ApplyAsync(alias, isDryRun: false, cancellationToken);
        await services.DeleteAsync(Removed(change), cancellationToken);

        var secrets = SecretsOf(client, change.Inputs);
        var own = OwnSecretsIn(change.Inputs);
        foreach (var secret in await secrets.ListAsync(change.Inputs.Spec.ServiceNames, cancellationToken))
        {
            await secrets.UpdateAsync(secret, own, cancellationToken);
            if (secret.WantedData(own).Count == 0)
                await log.WarnAsync(change.Urn, $"the Secret {secret} has no counterpart here, so nothing updates it");
        }

        await secrets.DeleteAsync(Removed(change), cancellationToken);
    }

    protected override Task RemoveAsync(Urn urn, SpecInputs<AliasRoutes> inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            async client =>
            {
                await ServicesOf(client, inputs).DeleteAsync(inputs.Spec.ServiceNames, cancellationToken);
                await SecretsOf(client, inputs).DeleteAsync(inputs.Spec.ServiceNames, cancellationToken);
            },
            why => log.UncheckedAsync(urn, "its aliases", why), cancellationToken);

    /// <summary>Reports each Service that leads to other servers as a loss, and throws unless that is allowed.
    /// </summary>
    /// <returns>These Services.</returns>
    private async Task<List<(Alias Alias, DivertedAlias Diversion)>> RequireConsentAsync(
        Change<SpecInputs<AliasRoutes>> change, AliasServices services, IEnumerable<Alias> aliases,
        CancellationToken cancellationToken)
    {
        var refusals = new List<Diagnostic>();
        var diversions = new List<(Alias, DivertedAlias)>();
        foreach (var alias in aliases.Where(alias => !alias.IsForeign))
        {
            if (await services.FindDiversionAsync(alias, change.OldInputs?.Spec, cancellationToken) is not { } diverted)
                continue;
            diversions.Add((alias, diverted));
            await log.WarnAsync(change.Urn, EffectKind.DataLoss, $"switching back leaves behind {diverted.Loss}");
            if (diverted.Refusal(change.Inputs.Id, change.Inputs.Spec.AllowDataLoss ?? "") is { } refusal)
                refusals.Add(refusal);
        }

        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);
        return diversions;
    }

    private static AliasServices ServicesOf(IKubeClient client, SpecInputs<AliasRoutes> inputs) =>
        new(client, inputs.Kubernetes, inputs.Spec);

    private static AliasSecrets SecretsOf(IKubeClient client, SpecInputs<AliasRoutes> inputs) =>
        new(client, inputs.Kubernetes);

    private static Dictionary<string, string> OwnSecretsIn(SpecInputs<AliasRoutes> inputs) =>
        inputs.Find<Dictionary<string, string>>(nameof(Components.Aliases.Args.Secrets)) ?? [];

    private static IEnumerable<(string, string)> Removed(Change<SpecInputs<AliasRoutes>> change) =>
        change.OldInputs?.Spec.ServiceNames.Except(change.Inputs.Spec.ServiceNames) ?? [];

    private static IEnumerable<Diagnostic> Foreign(SpecInputs<AliasRoutes> inputs, IEnumerable<Alias> aliases)
    {
        if (inputs.Spec.IsRehearsal)
            yield break;
        foreach (var alias in aliases.Where(alias => alias.IsForeign))
        {
            var finding = TakeoverErrors.ServiceNotSwitchable.At(
                inputs.Id, $"The Service of the alias {alias} belongs to others, so it is left as it is.",
                remedy: "Only the switch of a takeover changes such a Service. Without a takeover, remove the alias.");
            yield return finding with { Severity = Severity.Warning };
        }
    }
}
