using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// The DataImport of a restore: runs the Job that copies the keys. It outlives an update that is killed, and the
/// next one waits for it. The check deletes what is left, because a failed restore isn't in the state.
/// </summary>
internal sealed class RestoreStrategy(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.DataImport, RestoreSpec, RestoreInputs>(inputs => new(inputs)), IStrategy
{
    private const long Mebibyte = 1 << 20;

    public string Kind => RestoreSpec.Kind;

    protected override IAsyncEnumerable<Drift> WatchAsync(RestoreInputs inputs, CancellationToken cancellationToken) =>
        inputs.WatchAsync(environment, cancellationToken);

    protected override async Task RunAsync(Change<RestoreInputs> change, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        var (inputs, token) = (change.Inputs, either.Token);
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, token);
        if (await inputs.RecordAsync(objects, token) is not { } record || record.Request != inputs.Request)
        {
            throw new DiagnosticException(BackupErrors.RestoreStopped.At(
                inputs.RecordPlace.Words, $"The record of the restore has no plan for {inputs.Request}.",
                remedy: "Run up again for the whole deployment, without --target."));
        }

        if (!record.IsFinished)
        {
            await inputs.WriteAsync(objects, record with { HasBegun = true }, token);
            var result = await CopyAsync(objects, change, record, token);
            await inputs.WriteAsync(objects, record with { HasBegun = true, IsFinished = true }, token);
            await log.InfoAsync(change.Urn, result);
        }

        await objects.DeleteAsync(inputs.JobPlace, token);
    }

    private async Task<string> CopyAsync(
        IKubernetesObjects objects, Change<RestoreInputs> change, RestoreRecord record, CancellationToken token)
    {
        var inputs = change.Inputs;
        var plan = record.Plan;
        var job = inputs.JobFor(plan).WithServer(
            inputs.Spec.ServerImage,
            inputs.Spec.ServerMemory ?? $"{(plan.ServerMemory + Mebibyte - 1) / Mebibyte}Mi");
        try
        {
            return await objects.RunAsync(
                job with { IsKept = true }, BackupLayout.RestoreCommand,
                text => log.Progress(change.Urn, text), token);
        }
        catch (DiagnosticException failure)
            when (failure.Diagnostics.Any(finding => finding.Is(BackupErrors.ServersHaveKeys)))
        {
            // The Job has refused before its first write, so there is nothing that the next update could continue.
            await inputs.WriteAsync(objects, record with { HasBegun = false }, token);
            throw;
        }
        catch (DiagnosticException failure)
        {
            throw failure.WithRemedy(
                BackupErrors.JobFailed, "The Job stays until the next up, which continues the restore.");
        }
    }
}
