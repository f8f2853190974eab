using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>The inputs of a RestoreCheck or of a Restore, and the objects that both share.</summary>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Job">The declared Job of this step.</param>
internal sealed record RestoreInputs(KubernetesSettings Kubernetes, BackupJob Job) : IInputs<RestoreInputs>
{
    private const string Entry = "record";

    public string Id => $"{Kubernetes.Namespace}/{Job.Name}";

    public string Pods { get; private init; } = "";

    public ImmutableArray<string> Needs { get; private init; } = [];

    public string? ServerImage { get; private init; }

    public string? ServerMemory { get; private init; }

    public BackupSettings Settings => Job.Settings!;

    /// <summary>What makes it this restore. No other setting makes it run again.</summary>
    public string Request =>
        $"{Settings.Restore!.Backup ?? string.Join(", ", Settings.Restore.Files.Order(StringComparer.Ordinal))} in "
        + Settings.Place;

    public ObjectText JobPlace => new(BackupJob.ApiVersion, "Job", Job.Namespace, Job.Name, "");

    public ObjectText RecordPlace => new("v1", "Secret", Job.Namespace, Job.Name, "");

    public static RestoreInputs? Read(InputReader reader)
    {
        var (name, spec, kubernetes) = (reader.Text("name"), reader.Json("job"), KubernetesSettings.Read(reader));
        var (pods, needs) = (reader.Text("pods") ?? "", reader.Texts("needs"));
        var (image, memory) = (reader.Text("serverImage"), reader.Text("serverMemory"));
        if (!reader.IsComplete || spec is null)
            return null;
        var job = new BackupJob(kubernetes!.Namespace, name!, spec);
        return job.Settings?.Restore is null ? null
            : new(kubernetes, job) { Pods = pods, Needs = needs, ServerImage = image, ServerMemory = memory };
    }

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
