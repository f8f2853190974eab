using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// The DataImport of a restore: runs the Job that copies the keys. The DataImportCheck deletes leftover objects,
/// because the DataImport of a failed restore isn't in the Pulumi state.
/// </summary>
internal sealed class RestoreStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImport, RestoreSpec, RestoreInputs>(RestoreInputs.From), IStrategy
{
    public string Kind => RestoreSpec.Kind;

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, RestoreInputs inputs, CancellationToken cancellationToken) =>
        inputs.IsUnfinishedAsync(environment, cancellationToken);

    protected override async Task RunAsync(Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var record = await inputs.ReadRecordAsync(client, cancellationToken);
        if (record?.Request != inputs.Request)
        {
            // The Pulumi state only has this resource with the same request if the restore has finished.
            if (change.OldInputs?.Request == inputs.Request)
                return;
            throw new DiagnosticException(SharedErrors.RestoreStopped.At(
                inputs.Id, $"The restore of {inputs.Request} was abandoned, or its record was deleted.",
                remedy: "Remove restore, and run up. If the servers are still empty, you can then declare it again."));
        }

        try
        {
            var result = await inputs.RunAsync(
                client, record,
                job => client.RunAsync(
                    job, BackupLayout.RestoreCommand, text => log.Progress(change.Urn, text), cancellationToken),
                cancellationToken);
            await log.InfoAsync(change.Urn, result);
        }
        catch (DiagnosticException failure)
        {
            throw inputs.Job.AddAdvice(failure, "The Job stays until the next up, which continues the restore.");
        }
    }
}
