using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Health.Declared;

/// <summary>
/// A Kubernetes object of a deployment. The record only has the fields that decide which pods exist and who reaches
/// them, because the other fields depend on resources that come after the preflight.
/// </summary>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
public sealed record DeclaredObject(string Kind, string Name)
{
    /// <summary>The field manager with which Pulumi's Kubernetes provider applies the objects.</summary>
    public const string FieldManager = "pulumi-redisinfra";

    /// <summary>The annotation of an alias with the pods from which up has switched it away, without a fence.</summary>
    public const string FormerPodsAnnotation = "redisinfra.io/former-pods";

    /// <summary>The annotation of an object that our provider has written, and not Pulumi's.</summary>
    public const string WrittenAnnotation = "redisinfra.io/written";

    /// <summary>The object's namespace; null for the deployment's namespace, and for a cluster-wide kind.</summary>
    public string? Namespace { get; init; }

    /// <summary>The number of pods of a workload; null if something else, such as an autoscaler, may set it.</summary>
    public int? Replicas { get; init; }

    /// <summary>The labels by which a workload, a Service or a PodDisruptionBudget selects its pods.</summary>
    public IReadOnlyDictionary<string, string>? Selector { get; init; }

    /// <summary>
    /// Whether the object is a Service among the deployment's aliases. An alias leads to the old servers until a
    /// takeover switches it, so only the resource that keeps the aliases decides about a switch.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAlias { get; init; }

    /// <summary>Null unless the object is a Service of the type LoadBalancer, with known arguments.</summary>
    public DeclaredLoadBalancer? LoadBalancer { get; init; }

    /// <summary>What Pulumi's state says about the object. Null in the provider, which can't read the state.</summary>
    [JsonIgnore]
    public AppliedObject? Applied { get; init; }

    /// <summary>Whether the object is a StatefulSet with a declared size, which gives the names of its pods.</summary>
    internal bool HasFixedPodNames => Kind == Kinds.StatefulSet && Replicas is not null;

    /// <summary>The names of the pods of a StatefulSet with a declared size; otherwise empty.</summary>
    public IEnumerable<string> PodNames => Kind == Kinds.StatefulSet ? StatefulSetPods.Names(Name, Replicas ?? 0) : [];

    /// <summary>Whether a pod with these labels matches the selector.</summary>
    public bool Selects(IReadOnlyDictionary<string, string> labels) =>
        Selector is { Count: > 0 } && Selector.All(label => labels.GetValueOrDefault(label.Key) == label.Value);

    /// <summary>The object in messages: "Service orders".</summary>
    public override string ToString() => $"{Kind} {Name}";
}

/// <summary>What the provider needs to know whether an update could open a private load balancer.</summary>
/// <param name="Digest">A string that changes when Pulumi has to update the Service.</param>
/// <param name="Annotations">The names of the Service's annotations.</param>
public sealed record DeclaredLoadBalancer(string Digest, IReadOnlyList<string> Annotations);

/// <summary>An object as Pulumi has last applied it. Either side may contain secrets, encrypted or not.</summary>
/// <param name="Inputs">The manifest. It says which fields are declared.</param>
/// <param name="Outputs">
/// The API server's answer. It has the values that these fields should still have, after defaults, normalization and
/// mutating webhooks.
/// </param>
public sealed record AppliedObject(JsonObject Inputs, JsonObject Outputs)
{
    /// <summary>Hides the content, because it may include passwords.</summary>
    public override string ToString() => nameof(AppliedObject);
}
