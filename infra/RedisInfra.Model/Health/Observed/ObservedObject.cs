using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Model.Health.Observed;

/// <summary>A Kubernetes object that exists.</summary>
/// <param name="Content">
/// The whole object, for a comparison with its manifest. It may contain passwords. The Secret with the agent's program
/// may only have its metadata.
/// </param>
public sealed record ObservedObject(string Kind, string Name, string Uid, JsonObject Content)
{
    /// <summary>Stands for the name of a pod in <see cref="DataLocation"/>.</summary>
    public const string AnyPod = "<pod>";

    /// <summary>Whether the object is marked for deletion.</summary>
    public bool IsTerminating { get; init; }

    public ImmutableArray<string> Finalizers { get; init; } = [];

    /// <summary>
    /// What kubectl owns of the object, in the format FieldsV1. Whenever Pulumi's Kubernetes provider updates the
    /// object, it removes the undeclared fields among these. No dry run shows that.
    /// </summary>
    public ImmutableArray<JsonObject> KubectlFields { get; init; } = [];

    /// <summary>The number of pods that a workload asks for.</summary>
    public int? Replicas { get; init; }

    /// <summary>The selector of a workload, a Service or a PodDisruptionBudget; null if it has none.</summary>
    public ImmutableArray<LabelRequirement>? Selector { get; init; }

    /// <summary>Whether a CronJob is suspended, or a Deployment is paused.</summary>
    public bool IsSuspended { get; init; }

    /// <summary>What keeps the data of a workload; null for a workload without data.</summary>
    public Durability? Durability { get; init; }

    /// <summary>The <see cref="ObservedPod.DataLocation"/> of the next pods of a workload.</summary>
    public string DataLocation { get; init; } = "";

    /// <summary>The Secrets without which the pods of a workload or a CronJob can't start.</summary>
    public ImmutableArray<string> MountedSecrets { get; init; } = [];

    /// <summary>Whether Pulumi has applied the object, as opposed to somebody who has copied or restored it.</summary>
    public bool IsAppliedByPulumi { get; init; }

    /// <summary>Whether Pulumi has set the current value of <see cref="Replicas"/>.</summary>
    public bool IsScaledByPulumi { get; init; }

    /// <summary>
    /// Whether our provider has written the object, and somebody else has since changed or removed a written field.
    /// </summary>
    public bool IsEditedAfterProvider { get; init; }

    /// <summary>The spec that our provider has last written; null if the object has no record of it.</summary>
    public AppliedObject? WrittenByProvider { get; init; }

    /// <summary>The field manager that has last changed the content, such as "kubectl-edit"; null if unknown.</summary>
    public string? ChangedBy { get; init; }

    /// <summary>Whether our provider has written the object later than <see cref="ChangedBy"/>.</summary>
    public bool IsLastWrittenByProvider { get; init; }

    /// <summary>The other managers that own fields in the spec.</summary>
    public ImmutableArray<ObservedEditor> Editors { get; init; } = [];

    /// <summary>Whether a pod with these labels matches the selector.</summary>
    public bool Selects(IReadOnlyDictionary<string, string> labels) =>
        Selector is { } terms && terms.All(term => term.IsMetBy(labels));

    /// <summary>The object in messages: "Service orders".</summary>
    public override string ToString() => $"{Kind} {Name}";
}

/// <summary>A field manager other than Pulumi and our provider that owns fields in the spec of an object.</summary>
/// <param name="Manager">Its name, such as "kubectl-edit".</param>
/// <param name="SpecFields">What it owns of the spec, in Kubernetes' format FieldsV1.</param>
public sealed record ObservedEditor(string Manager, JsonObject SpecFields)
{
    /// <summary>
    /// Whether it has written the whole object, as Helm or a restore does. It then also owns the defaults of the API
    /// server, and what webhooks had added to the original.
    /// </summary>
    public bool WroteWholeObject { get; init; }
}
