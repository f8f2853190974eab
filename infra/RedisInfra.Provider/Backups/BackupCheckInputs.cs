using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>The inputs of a BackupCheck.</summary>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Pods">The label selector of the servers' pods.</param>
/// <param name="Job">The declared Job.</param>
/// <param name="Needs">What the user must create.</param>
/// <param name="BeforeChanges">Whether a backup is taken before a risky change.</param>
internal sealed record BackupCheckInputs(
    KubernetesSettings Kubernetes, string Pods, BackupJob Job, ImmutableArray<string> Needs, bool BeforeChanges)
    : IInputs<BackupCheckInputs>
{
    public string Id => $"{Kubernetes.Namespace}/{Job.Name}";

    public string? Identity { get; init; }

    public BackupSettings Settings => Job.Settings!;

    public static BackupCheckInputs? Read(InputReader reader)
    {
        var (name, pods, spec) = (reader.Text("name"), reader.Text("pods"), reader.Json("job"));
        var (needs, beforeChanges) = (reader.Texts("needs"), reader.Flag("beforeChanges") ?? true);
        var (kubernetes, identity) = (KubernetesSettings.Read(reader), reader.Text("identity"));
        if (!reader.IsComplete || spec is null)
            return null;
        var job = new BackupJob(kubernetes!.Namespace, name!, spec);
        return job.Settings is null ? null : new(kubernetes, pods!, job, needs, beforeChanges) { Identity = identity };
    }

    /// <summary>Whether both reach the same target in the same way.</summary>
    public bool HasTargetOf(BackupCheckInputs other) =>
        (Settings.Place, Identity) == (other.Settings.Place, other.Identity)
        && JsonNode.DeepEquals(Job.With(other.Settings).Spec, other.Job.Spec);
}
