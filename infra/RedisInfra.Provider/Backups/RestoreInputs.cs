using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>The Job and the record of a restore, whether a stack file or <c>redisinfra restore</c> starts it.</summary>
/// <param name="Job">The declared Job.</param>
internal sealed record RestoreInputs(RestoreSpec Spec, KubernetesSettings Kubernetes, BackupJob Job)
{
    public string Id => $"{Kubernetes.Namespace}/{Spec.Name}";

    public BackupSettings Settings => Spec.Settings;

    /// <summary>Identifies a declared restore: see <see cref="RestoreRequest.Describe"/>.</summary>
    public string Request => Settings.Restore!.Describe(Settings.Place);

    public KubeObjectRef JobRef => new(BackupJob.ApiVersion, "Job", Job.Namespace, Job.Name);

    public KubeObjectRef RecordRef => new("v1", "Secret", Job.Namespace, Job.Name);

    public static RestoreInputs From(SpecInputs<RestoreSpec> inputs)
    {
        var job = inputs.Require<JsonNode>(nameof(DataImport.Args.Job));
        return new(inputs.Spec, inputs.Kubernetes, new(inputs.Kubernetes.Namespace, inputs.Spec.Name, job));
    }

    /// <summary>The Job that restores, with the backup, the time, the disk space and the memory of its plan.</summary>
    public BackupJob JobFor(RestoreRecord record)
    {
        var plan = record.Plan;
        var chosen = record.Choice?.AddTo(Settings) ?? Settings;
        var settings = chosen with
        {
            Restore = chosen.Restore! with { Backup = plan.Id, Run = plan.Run },
            Size = Spec.Limits.ForRestore(plan),
        };
        var memory = Spec.ServerMemory ?? JobSize.RoundedQuantityOf(plan.ServerMemory);
        return Job.With(settings).WithServer(Spec.ServerImage, memory) with { IsKept = true };
    }

    /// <summary>The record of the unfinished restore, whoever has started it; null if there is none.</summary>
    /// <exception cref="DiagnosticException">The record is unreadable.</exception>
    public async Task<RestoreRecord?> ReadRecordAsync(IKubeClient client, CancellationToken cancellationToken) =>
        (await ParseRecordAsync(client, cancellationToken)).OrRefuse(
            $"Secret {Id}", "The record of an unfinished restore",
            $"run redisinfra restore {RestoreSecret.OwnerOf(Spec.Name)} --abandon, and restore again");

    /// <summary>Reads the record for a step that goes ahead even if the record is unreadable.</summary>
    public async Task<Parsed<RestoreRecord>> ParseRecordAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        var secret = await client.GetAsync(RecordRef, cancellationToken);
        return Document.Read<RestoreRecord>(secret is null ? null : secret.SecretText(RestoreRecord.Entry) ?? "");
    }

    /// <summary>Whether the declared restore needs an update of its DataImportCheck and its DataImport.</summary>
    public async Task<bool> IsUnfinishedAsync(ProviderEnvironment environment, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(Kubernetes, cancellationToken);
        return (await ParseRecordAsync(client, cancellationToken)).Value?.Request == Request;
    }

    public Task WriteAsync(IKubeClient client, RestoreRecord record, CancellationToken cancellationToken)
    {
        var data = ObjectFacts.SecretData(
            KeyValuePair.Create(RestoreRecord.Entry, Document.WriteIndented(record)),
            KeyValuePair.Create(RestoreSecret.BackupEntry, record.Plan.Id ?? ""),
            KeyValuePair.Create(RestoreSecret.UnfinishedEntry, record.Plan.Summary));
        return client.WriteAsync(RecordRef.With(Job.Labels.DeepClone(), "data", data), Kubernetes, cancellationToken);
    }

    /// <summary>
    /// Records that the restore has begun, lets its Job run, and replaces the record by the next one, if any. The Job
    /// outlives a process that is killed, and the next run waits for that Job.
    /// </summary>
    /// <returns>The summary of the Job.</returns>
    /// <exception cref="DiagnosticException">The Job has failed.</exception>
    public async Task<string> RunAsync(
        IKubeClient client, RestoreRecord record, Func<BackupJob, Task<LogLine>> runJob,
        CancellationToken cancellationToken)
    {
        // The success of an earlier restore's Job must not be mistaken for the success of this restore.
        if (!record.HasBegun)
            await client.DeleteAsync(JobRef, cancellationToken);
        await WriteAsync(client, record with { HasBegun = true }, cancellationToken);
        try
        {
            var result = await runJob(JobFor(record));
            if (record.Next is null)
                await client.DeleteAsync(RecordRef, cancellationToken);
            await client.DeleteAsync(JobRef, cancellationToken);
            if (record.Next is { } next)
                await WriteAsync(client, next, cancellationToken);
            return result.Reason;
        }
        catch (DiagnosticException failure) when (!record.HasBegun && failure.Has(SharedErrors.NothingRestored))
        {
            // A declared restore is still due. A command that has changed nothing must not block the backups.
            if (record.Choice is null)
                await WriteAsync(client, record, cancellationToken);
            else
                await AbandonAsync(client, cancellationToken);
            throw;
        }
    }

    /// <summary>Stops the Job, and deletes the record. The keys that were restored so far stay.</summary>
    public async Task AbandonAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        await client.DeleteAsync(JobRef, cancellationToken);
        await client.DeleteAsync(RecordRef, cancellationToken);
    }
}

/// <summary>
/// An unfinished restore. It is stored in Kubernetes, where backups, updates and other users find it. It is a Secret,
/// because it decides what the Job runs and which servers it may fill.
/// </summary>
/// <param name="Request">What was declared (<see cref="RestoreRequest.Describe"/>), or the command's options.</param>
/// <param name="Plan">The plan for this request.</param>
internal sealed record RestoreRecord(string Request, RestorePlan Plan) : IDocument
{
    /// <summary>Its entry in the Secret.</summary>
    public const string Entry = "record";

    /// <summary>Whether a Job may have written keys.</summary>
    public bool HasBegun { get; init; }

    /// <summary>What <c>redisinfra restore</c> has chosen; null for the restore of a stack file.</summary>
    public RestoreChoice? Choice { get; init; }

    /// <summary>The Jobs that follow, if the keys have several sources.</summary>
    public IReadOnlyList<RestoreStep> Later { get; init; } = [];

    /// <summary>The record once the Job has succeeded; null if it was the last Job.</summary>
    public RestoreRecord? Next => Later.Count == 0 ? null : For(Request, Later) with { HasBegun = true };

    public static RestoreRecord For(string request, IReadOnlyList<RestoreStep> steps) =>
        new(request, steps[0].Plan) { Choice = steps[0].Choice, Later = [.. steps.Skip(1)] };
}
