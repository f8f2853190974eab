using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Security;

/// <summary>
/// redisinfra:index:GeneratedPassword: uses the input "initial" as the password, unless the deployment's Secret has a
/// copy of an earlier password, or a predecessor has one. From then on the password in the Pulumi state counts, and an
/// update restores the copy if it differs.
/// </summary>
internal sealed class GeneratedPasswordResource(GeneratedValues copies, EngineLog log)
    : Resource<Components.GeneratedPassword, GeneratedPasswordSpec>
{
    private const string ResultName = "result";

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<GeneratedPasswordSpec> inputs, CancellationToken cancellationToken)
    {
        var copy = await copies.FindAsync(inputs.Kubernetes, inputs.Spec.Key, cancellationToken);
        return copy != request.OldOutputs.Text(ResultName);
    }

    protected override Task PreviewAsync(
        Change<SpecInputs<GeneratedPasswordSpec>> change, CancellationToken cancellationToken)
    {
        if (change.OldOutputs.Find(ResultName) is { } password)
            change.Outputs[ResultName] = password;
        return Task.CompletedTask;
    }

    protected override async Task RunAsync(
        Change<SpecInputs<GeneratedPasswordSpec>> change, CancellationToken cancellationToken)
    {
        var key = change.Inputs.Spec.Key;
        var settings = change.Inputs.Kubernetes;
        var password = change.OldOutputs.Text(ResultName) ?? await copies.FindAsync(settings, key, cancellationToken);
        if (change.IsNew && password is not null)
            await log.InfoAsync(change.Urn, "keeps the password that the deployment has already");
        var inherited = await copies.OpenInheritedAsync(settings, change.Inputs.Spec.Predecessor, cancellationToken);
        password ??= await inherited.FindPasswordAsync(key, cancellationToken);
        password ??= change.Inputs.Require<string>(nameof(Components.GeneratedPassword.Args.Initial));
        await copies.KeepAsync(settings, key, password, cancellationToken);
        change.Outputs[ResultName] = new PropertyValue(password).WithSecret(true);
    }

    protected override Task RemoveAsync(
        Urn urn, SpecInputs<GeneratedPasswordSpec> inputs, CancellationToken cancellationToken) =>
        copies.ForgetAsync(inputs.Kubernetes, inputs.Spec.Key, cancellationToken);
}
