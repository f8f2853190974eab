using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>A step of a preview, as <c>pulumi preview --json</c> writes it.</summary>
internal sealed record PlannedStep(JsonNode Json)
{
    public const string OwnTypePrefix = "redisinfra:index:";
    public const string StackType = "pulumi:pulumi:Stack";

    /// <summary>What a preview has in place of a value that isn't known yet.</summary>
    public const string Computed = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

    /// <summary>"create", "update", "delete", "same", "replace", …</summary>
    public string Op { get; } = (string?)Json["op"] ?? "";

    public string Urn { get; } = (string?)Json["urn"] ?? "";

    /// <summary>The type without its parents: "kubernetes:apps/v1:StatefulSet".</summary>
    public string Type => TypeIn(Urn);

    /// <summary>The last part of the type: "StatefulSet".</summary>
    public string Kind => Type.Split(':')[^1];

    public string Name => NameIn(Urn);

    /// <summary>The type of the outermost component of RedisInfra that the resource belongs to; "" for none.</summary>
    public string Component => TypesIn(Urn).FirstOrDefault(IsOwn) ?? "";

    /// <summary>The name of that component, or else of the resource.</summary>
    public string Deployment { get; init; } = "";

    public bool IsKubernetesObject => Type.StartsWith("kubernetes:", StringComparison.Ordinal);

    /// <summary>
    /// Whether RedisInfra has declared the resource. A program can also give its own resources our components as their
    /// parent.
    /// </summary>
    public bool IsOfDeployment => Component != "" && (IsOwn(Type) || HasOwnLabel || IsGeneratedPassword);

    /// <summary>The URN of its parent; "" for none.</summary>
    public string Parent => (string?)(Json["newState"] ?? Json["oldState"])?["parent"] ?? "";

    /// <summary>The inputs before the step; null for a new resource.</summary>
    public JsonNode? OldInputs => Json["oldState"]?["inputs"];

    /// <summary>The inputs after the step; null for a deleted resource.</summary>
    public JsonNode? NewInputs => Json["newState"]?["inputs"];

    /// <summary>Whether the step is part of a replacement, which has up to three steps for the same resource.</summary>
    public bool Replaces => Op is "replace" or "create-replacement" or "delete-replaced";

    /// <summary>Whether a replacement deletes the old resource only at the end of the update.</summary>
    public bool DeletesLast => (bool?)Json["oldState"]?["delete"] is true;

    /// <summary>The properties that require the replacement.</summary>
    public IReadOnlyList<string> Reasons { get; init; } = [];

    /// <summary>
    /// Whether a StatefulSet is only replaced for the sizes or classes of its PVCs, as Volumes expects.
    /// </summary>
    public bool OnlyGrowsPvcs => Reasons.Count > 0
        && Reasons.All(path => path.StartsWith("spec.volumeClaimTemplates", StringComparison.Ordinal))
        && JsonNode.DeepEquals(FixedPartOfPvcs(OldInputs), FixedPartOfPvcs(NewInputs));

    /// <summary>The names of the changed inputs.</summary>
    public IReadOnlyList<string> ChangedInputs =>
        [.. (Json["diffReasons"] as JsonArray ?? []).Select(name => $"{name}")];

    /// <summary>The paths of the changed properties, also of secret ones, whose values are hidden.</summary>
    public IEnumerable<string> ChangedPaths => (Json["detailedDiff"] as JsonObject ?? []).Select(path => path.Key);

    /// <summary>Whether a deletion only removes the resource from the state.</summary>
    public bool IsRetained => (bool?)Json["oldState"]?["retainOnDelete"] is true;

    /// <summary>
    /// The URN of the resource whose deletion makes Pulumi skip this deletion; null if there is none.
    /// </summary>
    public string? DeletedWith => (string?)Json["oldState"]?["deletedWith"];

    /// <summary>The name of the namespace that the step deletes or replaces; null for any other step.</summary>
    public string? DeletedNamespace =>
        Type == "kubernetes:core/v1:Namespace" && !IsRetained && (Op == "delete" || Replaces)
            ? Text(OldInputs, "metadata", "name")
            : null;

    /// <summary>What keeps the data of a workload before the step; null for a resource without data.</summary>
    public Durability? OldDurability => DurabilityIn(OldInputs);

    private bool HasOwnLabel =>
        Text(NewInputs ?? OldInputs, "metadata", "labels", CommonLabels.ManagedBy) == CommonLabels.Manager;

    private bool IsGeneratedPassword => Kind == "RandomPassword" && Name.EndsWith("-random", StringComparison.Ordinal);

    /// <summary>Whether the step's new inputs are the manifest of this object.</summary>
    public bool Declares(ObservedObject found) =>
        Kind == found.Kind && Text(NewInputs, "metadata", "name") == found.Name;

    public static string TypeIn(string urn) => TypesIn(urn)[^1];

    public static string NameIn(string urn) => urn.Split("::")[^1];

    /// <summary>The short type and the name of a resource: "StatefulSet orders-0".</summary>
    public static string TitleOf(string urn) => $"{TypeIn(urn).Split(':')[^1]} {NameIn(urn)}";

    /// <summary>The sign with which Pulumi marks an operation.</summary>
    public static string SignOf(string operation) => operation switch
    {
        "create" or "create-replacement" => "+",
        "update" => "~",
        "delete" or "delete-replaced" => "-",
        "replace" => "+-",
        _ => "=",
    };

    /// <summary>Whether a type is a component or a resource of RedisInfra.</summary>
    public static bool IsOwn(string type) => type.StartsWith(OwnTypePrefix, StringComparison.Ordinal);

    /// <summary>A string in nested maps; null if there is none.</summary>
    public static string? Text(JsonNode? map, params string[] path) =>
        map.At(path) is JsonValue value && value.TryGetValue(out string? text) ? text : null;

    private static string[] TypesIn(string urn) => urn.Split("::") is [_, _, var types, ..] ? types.Split('$') : [""];

    private static JsonArray FixedPartOfPvcs(JsonNode? statefulSet)
    {
        var templates = statefulSet.At("spec", "volumeClaimTemplates")?.DeepClone() as JsonArray ?? [];
        foreach (var spec in templates.Select(template => template.At("spec")).OfType<JsonObject>())
        {
            spec.Remove("resources");
            spec.Remove("storageClassName");
        }

        return templates;
    }

    private static Durability? DurabilityIn(JsonNode? inputs) =>
        DurabilityAnnotation.Parse(Text(inputs, "metadata", "annotations", DurabilityAnnotation.Key));
}
