using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>A declared restore, and the Kubernetes objects that its DataImportCheck and its DataImport share.</summary>
internal sealed class RestoreInputs(Inputs<RestoreSpec> inputs)
{
    public string Id => $"{Kubernetes.Namespace}/{Spec.Name}";

    public RestoreSpec Spec => inputs.Spec;

    public KubernetesSettings Kubernetes => inputs.Kubernetes;

    /// <summary>The Job that this resource declares.</summary>
    public BackupJob Job { get; } =
        new(inputs.Kubernetes.Namespace, inputs.Spec.Name, inputs.Require<JsonNode>(nameof(DataImport.Args.Job)));

    public BackupSettings Settings => Spec.Settings;

    /// <summary>Identifies the restore: see <see cref="RestoreRequest.Describe"/>.</summary>
    public string Request => Settings.Restore!.Describe(Settings.Place);

    public KubeObjectRef JobRef => new(BackupJob.ApiVersion, "Job", Job.Namespace, Job.Name, "");

    public KubeObjectRef RecordRef => new("v1", "Secret", Job.Namespace, Job.Name, "");

    /// <summary>The Job, pinned to the backup that the plan has chosen instead of the latest backup.</summary>
    public BackupJob JobFor(RestorePlan plan) =>
        Job.With(Settings with { Restore = Settings.Restore! with { Backup = plan.Id, Run = plan.Run } });

    /// <summary>The Job that restores, with the time, the disk space and the memory that the plan needs.</summary>
    public BackupJob RestoreJobFor(RestorePlan plan)
    {
        var job = JobFor(plan);
        var memory = Spec.ServerMemory ?? JobSize.RoundedQuantityOf(plan.ServerMemory);
        return job.With(job.ReadSettings()! with { Size = Spec.Limits.ForRestore(plan) })
            .WithServer(Spec.ServerImage, memory);
    }

    /// <summary>The stored record, which may belong to another restore request; null if there is none.</summary>
    public async Task<RestoreRecord?> ReadRecordAsync(
        IKubeClient client, CancellationToken cancellationToken) =>
        RestoreRecord.From(await client.GetAsync(RecordRef, cancellationToken));

    public Task WriteAsync(IKubeClient client, RestoreRecord record, CancellationToken cancellationToken)
    {
        var neededBackup = record.Stage == RestoreStage.Finished ? null : record.Plan.Id;
        var data = ObjectFacts.SecretData(
            KeyValuePair.Create(RestoreRecord.Entry, BackupJson.Write(record)),
            KeyValuePair.Create(RestoredBackup.Entry, neededBackup ?? ""),
            KeyValuePair.Create(RestoreSecret.UnfinishedEntry, record.Unfinished() ?? ""));
        return client.WriteAsync(RecordRef.With(Job.Labels.DeepClone(), "data", data), Kubernetes, cancellationToken);
    }

    /// <summary>Both the DataImportCheck and the DataImport need an update until the restore is finished.</summary>
    public async Task<bool> IsUnfinishedAsync(ProviderEnvironment environment, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(Kubernetes, cancellationToken);
        var record = await ReadRecordAsync(client, cancellationToken);
        return record is not { Stage: RestoreStage.Finished } || record.Request != Request;
    }
}
