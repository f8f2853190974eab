using Pulumi;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// The DataImportCheck that every deployment has: refuses to move keys while a restore is unfinished, because no backup
/// could be taken first. All other changes go ahead.
/// </summary>
internal sealed class RestoreLockStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImportCheck, RestoreSpec, RestoreInputs>(RestoreInputs.From), IStrategy
{
    public string Kind => RestoreSpec.LockKind;

    protected override Task PreviewAsync(Change<RestoreInputs> change, CancellationToken cancellationToken) =>
        environment.TryAsync(
            Timeouts.Preview, deadline => RunAsync(change, deadline),
            why => log.UncheckedAsync(change.Urn, "whether a restore is unfinished", why), cancellationToken);

    protected override async Task RunAsync(Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (change.OldInputs is not { } old || old.Spec.Layout == inputs.Spec.Layout)
            return;

        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        if (await inputs.ReadRecordAsync(client, cancellationToken) is { HasBegun: true } record)
        {
            throw new DiagnosticException(SharedErrors.RestoreUnfinished.At(
                inputs.Id, $"This update would move keys, but the restore of {record.Plan.Summary} hasn't finished."));
        }
    }

    protected override Task RemoveAsync(Urn urn, RestoreInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes, client => inputs.AbandonAsync(client, cancellationToken),
            why => log.UncheckedAsync(urn, "what is left of a restore", why), cancellationToken);
}
