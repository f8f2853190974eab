using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// The DataImport of a restore: runs the Job that copies the keys. The Job outlives an update that is killed, and the
/// next update waits for the Job. The DataImportCheck deletes leftover objects, because the DataImport of a failed
/// restore isn't in the Pulumi state.
/// </summary>
internal sealed class RestoreStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImport, RestoreSpec, RestoreInputs>(inputs => new(inputs)), IStrategy
{
    public string Kind => RestoreSpec.Kind;

    protected override Task<bool> HasDriftedAsync(
        DiffRequest request, RestoreInputs inputs, CancellationToken cancellationToken) =>
        inputs.IsUnfinishedAsync(environment, cancellationToken);

    protected override async Task RunAsync(Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        cancellationToken = linked.Token;
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var record = await inputs.ReadRecordAsync(client, cancellationToken);
        if (record is null or { Stage: RestoreStage.NeedsPlan } || record.Request != inputs.Request)
        {
            throw new DiagnosticException(SharedErrors.RestoreStopped.At(
                inputs.RecordRef.DisplayName, $"The record of the restore has no plan for {inputs.Request}.",
                remedy: "Run up again for the whole deployment, and not only for some of its resources."));
        }

        if (record.Stage == RestoreStage.Lost)
        {
            await ReplaceLostRecordAsync(client, change, record, cancellationToken);
        }
        else if (record.NeedsJob())
        {
            await inputs.WriteAsync(client, record with { Stage = RestoreStage.Begun }, cancellationToken);
            var result = await CopyAsync(client, change, record, cancellationToken);
            await inputs.WriteAsync(client, record with { Stage = RestoreStage.Finished }, cancellationToken);
            await log.InfoAsync(change.Urn, result);
        }

        await client.DeleteAsync(inputs.JobRef, cancellationToken);
    }

    /// <summary>The Pulumi state only has this resource with the same request if the restore has finished.</summary>
    private static async Task ReplaceLostRecordAsync(
        IKubeClient client, Change<RestoreInputs> change, RestoreRecord record,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (change.OldInputs?.Request == inputs.Request)
        {
            await inputs.WriteAsync(client, record with { Stage = RestoreStage.Finished }, cancellationToken);
            return;
        }

        // The summary of an interrupted restore stops backups.
        var unfinished = record with { Stage = RestoreStage.NeedsPlan, Interrupted = inputs.Request };
        await inputs.WriteAsync(client, unfinished, cancellationToken);
        throw new DiagnosticException(SharedErrors.RestoreUnfinished.At(
            inputs.Id, "The record of the restore was deleted before an update saw it finish, so keys may be missing.",
            remedy: "Run up again, which starts the restore again or says why it can't. To give the restore up, "
                + "remove restore first."));
    }

    private async Task<string> CopyAsync(
        IKubeClient client, Change<RestoreInputs> change, RestoreRecord record,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var job = inputs.RestoreJobFor(record.Plan);
        try
        {
            var result = await client.RunAsync(
                job with { IsKept = true }, BackupLayout.RestoreCommand,
                text => log.Progress(change.Urn, text), cancellationToken);
            return result.Reason;
        }
        catch (DiagnosticException failure)
        {
            if (RecordAfter(failure, record) is { } changed)
                await inputs.WriteAsync(client, changed, cancellationToken);
            if (failure.Has(SharedErrors.ServersHaveKeys) && record.Unfinished() is { } unfinished)
                throw failure.With(UnfinishedRestore.CorrectRefusal(failure.Diagnostics, inputs.Id, unfinished));
            throw job.AddAdvice(failure, "The Job stays until the next up, which continues the restore.");
        }
    }

    /// <summary>What a failed Job has shown about the servers; null if it isn't known whether it wrote keys.</summary>
    /// <param name="failure">The findings of the Job.</param>
    /// <param name="before">The record before this update started the Job.</param>
    private static RestoreRecord? RecordAfter(DiagnosticException failure, RestoreRecord before)
    {
        if (failure.Has(SharedErrors.NothingRestored) || failure.Has(SharedErrors.ServersHaveKeys))
            return before;
        return failure.Has(SharedErrors.RestoreStopped)
            ? before with { Stage = RestoreStage.Begun, Interrupted = before.Plan.Summary }
            : null;
    }
}
