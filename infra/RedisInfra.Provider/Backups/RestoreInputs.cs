using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>A declared restore, and the objects that its check and its import share.</summary>
internal sealed class RestoreInputs(Inputs<RestoreSpec> inputs)
{
    private const string Entry = "record";

    public string Id => $"{Kubernetes.Namespace}/{Spec.Name}";

    public RestoreSpec Spec => inputs.Spec;

    public KubernetesSettings Kubernetes => inputs.Kubernetes;

    /// <summary>The declared Job of this step.</summary>
    public BackupJob Job { get; } =
        new(inputs.Kubernetes.Namespace, inputs.Spec.Name, inputs.Require<JsonNode>(nameof(DataImport.Args.Job)));

    public BackupSettings Settings => Spec.Settings;

    /// <summary>What makes it this restore. No other setting makes it run again.</summary>
    public string Request =>
        $"{Settings.Restore!.Backup ?? string.Join(", ", Settings.Restore.Files.Order(StringComparer.Ordinal))} in "
        + Settings.Place;

    public ObjectText JobPlace => new(BackupJob.ApiVersion, "Job", Job.Namespace, Job.Name, "");

    public ObjectText RecordPlace => new("v1", "Secret", Job.Namespace, Job.Name, "");

    /// <summary>The Job for the backup of a plan, instead of the latest one.</summary>
    public BackupJob JobFor(RestorePlan plan) =>
        Job.With(Settings with { Restore = Settings.Restore! with { Backup = plan.Id } });

    /// <summary>The record, which may be that of another request; null if there is none.</summary>
    public async Task<RestoreRecord?> RecordAsync(IKubernetesObjects objects, CancellationToken token) =>
        BackupJson.Read<RestoreRecord>((await objects.GetAsync(RecordPlace, token)).SecretText(Entry) ?? "");

    public Task WriteAsync(IKubernetesObjects objects, RestoreRecord record, CancellationToken token)
    {
        var data = ObjectFacts.SecretData(KeyValuePair.Create(Entry, BackupJson.Write(record)));
        return objects.ApplyAsync(RecordPlace.With(Job.Labels.DeepClone(), "data", data), token);
    }

    /// <summary>Both steps have work until the restore is finished.</summary>
    public async IAsyncEnumerable<Drift> WatchAsync(
        ProviderEnvironment environment, [EnumeratorCancellation] CancellationToken token)
    {
        await using var objects = await environment.OpenObjects(Kubernetes, token);
        var record = await RecordAsync(objects, token);
        yield return record is { IsFinished: true } && record.Request == Request ? Drift.None : Drift.Work;
    }
}
