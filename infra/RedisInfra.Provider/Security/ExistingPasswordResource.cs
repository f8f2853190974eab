using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Security;

/// <summary>
/// redisinfra:index:ExistingPassword: reads one key of a Secret, and <see cref="ExistingPasswordPlanner"/> decides.
/// The Kubernetes provider would store the whole Secret, with the values that kubectl apply copies into an annotation.
/// </summary>
internal sealed class ExistingPasswordResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.ExistingPassword, ExistingPasswordSpec>
{
    private const string CurrentName = "current";
    private const string EarlierName = "earlier";

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<ExistingPasswordSpec> inputs, CancellationToken cancellationToken)
    {
        var plan = await PlanAsync(inputs, inputs.Spec, request.OldOutputs, cancellationToken);
        if (plan.Passwords != AppliedIn(request.OldOutputs))
            return true;

        // No update follows that could say this.
        if (plan.Finding is { } warning)
            await log.WarnAsync(request.Urn, $"{warning}");
        return false;
    }

    protected override async Task PreviewAsync(
        Change<SpecInputs<ExistingPasswordSpec>> change, CancellationToken cancellationToken)
    {
        var plan = await environment.AskAsync(
            Timeouts.Preview, deadline => PlanAsync(change, deadline),
            why => log.UncheckedUnlessNewAsync(change, "the password", why), cancellationToken);
        if (plan is { Passwords: null, Finding: { } fault } && change.Inputs.Spec.MayBeCreated)
            await log.InfoAsync(change.Urn, $"unknown until deployed: {fault.Text}");
        else if (plan is not null)
            await ApplyAsync(change, plan);
    }

    protected override async Task RunAsync(
        Change<SpecInputs<ExistingPasswordSpec>> change, CancellationToken cancellationToken) =>
        await ApplyAsync(change, await PlanAsync(change, cancellationToken));

    private static AppliedPasswords? AppliedIn(PropertyBag outputs) =>
        outputs.Text(CurrentName) is { } current ? new(current, outputs.Text(EarlierName) ?? "") : null;

    private Task<ExistingPasswordPlan> PlanAsync(
        Change<SpecInputs<ExistingPasswordSpec>> change, CancellationToken cancellationToken) =>
        PlanAsync(change.Inputs, change.OldInputs?.Spec, change.OldOutputs, cancellationToken);

    private async Task<ExistingPasswordPlan> PlanAsync(
        SpecInputs<ExistingPasswordSpec> inputs, ExistingPasswordSpec? oldSpec, PropertyBag oldOutputs,
        CancellationToken cancellationToken)
    {
        var spec = inputs.Spec;
        var secret = new KubeObjectRef("v1", "Secret", inputs.Kubernetes.Namespace, spec.Secret);
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        string? value = null;
        await KubernetesFailures.ExplainAsync(
            secret.DisplayName, "The Secret couldn't be read",
            async () => value = (await client.GetAsync(secret, cancellationToken)).SecretText(spec.Key));

        var applied = AppliedIn(oldOutputs);
        var hasRun = oldSpec is not null && applied is not null;
        return ExistingPasswordPlanner.Plan(secret.DisplayName, spec, hasRun ? (oldSpec!, applied!) : null, value);
    }

    private async Task ApplyAsync(Change<SpecInputs<ExistingPasswordSpec>> change, ExistingPasswordPlan plan)
    {
        if (plan.Passwords is not { } passwords)
            throw new DiagnosticException(plan.Finding!);
        if (plan.Finding is { } warning)
            await log.WarnAsync(change.Urn, $"{warning}");

        change.Outputs[CurrentName] = new PropertyValue(passwords.Current).WithSecret(true);
        change.Outputs[EarlierName] = new PropertyValue(passwords.Earlier).WithSecret(true);
    }
}
