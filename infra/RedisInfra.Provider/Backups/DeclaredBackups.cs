using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>The backups that a BackupCheck declares.</summary>
internal sealed class DeclaredBackups(SpecInputs<BackupCheckSpec> inputs)
{
    public BackupCheckSpec Spec => inputs.Spec;

    public KubernetesSettings Kubernetes => inputs.Kubernetes;

    public BackupSettings Settings => Spec.Settings;

    /// <summary>The Job that the CronJob will have after this update.</summary>
    public BackupJob Job { get; } =
        new(inputs.Kubernetes.Namespace, inputs.Spec.Name, inputs.Require<JsonNode>(nameof(BackupCheck.Args.Job)));

    /// <summary>Whether both declarations use the same backup storage, and access it in the same way.</summary>
    public bool HasSameStorageAs(DeclaredBackups other) =>
        Settings.Place == other.Settings.Place && Spec.Identity == other.Spec.Identity
        && JsonNode.DeepEquals(Job.With(Settings).Spec, other.Job.With(Settings).Spec);
}
