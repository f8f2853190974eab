using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deployed;

/// <summary>One resource of a stack's state.</summary>
/// <param name="Parent">The URN of its parent; "" for none.</param>
/// <param name="Inputs">Its inputs. Secrets are in clear if the state was exported with them.</param>
internal sealed record StateResource(string Urn, string Type, string Parent, JsonObject Inputs)
{
    /// <summary>The output with the identity of the resource's cluster.</summary>
    public const string IdentityName = "clusterIdentity";

    private static readonly string[] s_locationInputs = ["kubernetes", Declaration.InputName, "domain"];

    /// <summary>Its outputs; empty while an operation on it is pending, because they may be outdated.</summary>
    public JsonObject Outputs { get; init; } = [];

    /// <summary>Whether the resource has Pulumi's option <c>protect</c>.</summary>
    public bool IsProtected { get; init; }

    /// <summary>Why this version can't read the resource; null if it can.</summary>
    public Diagnostic? FormatError { get; init; }

    /// <summary>The name that the program gave it.</summary>
    public string Name => Urn[(Urn.LastIndexOf(':') + 1)..];

    /// <summary>Whether a value that is needed to find its objects is encrypted, such as a kubeconfig.</summary>
    public bool HasEncryptedLocation => s_locationInputs.Any(name => HasSecret(Inputs[name]));

    /// <summary>The resources in a document of <c>pulumi stack export</c>.</summary>
    public static IReadOnlyList<StateResource> AllIn(JsonNode state)
    {
        var pending = Entries(state, "pending_operations")
            .Select(operation => (string?)operation["resource"]?["urn"]).ToHashSet();
        var current = Entries(state, "resources").Where(entry => entry["delete"] is null);
        return [.. current.Select(entry => Read(entry, pending.Contains((string?)entry["urn"])))];
    }

    /// <summary>
    /// Reads all resources of our provider. The provider refuses an unreadable resource too, but only when Pulumi gets
    /// to that resource, and by then others may have changed.
    /// </summary>
    /// <exception cref="DiagnosticException">RI5003: this version can't read a resource.</exception>
    public static void RequireReadable(JsonNode state)
    {
        if (Entries(state, "resources").Select(CheckFormat).OfType<Diagnostic>().FirstOrDefault() is { } refusal)
            throw new DiagnosticException(refusal);
    }

    /// <summary>Whether two exports have the same resources and operations. Their timestamps may differ.</summary>
    public static bool AreSameIn(JsonNode state, JsonNode other)
    {
        string[] parts = ["resources", "pending_operations"];
        return parts.All(part => JsonNode.DeepEquals(state["deployment"]?[part], other["deployment"]?[part]));
    }

    /// <summary>Copies a cluster identity into the input <c>kubernetes</c>, for <see cref="PodLocation"/>.</summary>
    public void SetIdentity(JsonNode? identity)
    {
        if (identity is not null && Inputs["kubernetes"] is JsonObject kubernetes)
            kubernetes[IdentityName] = identity.DeepClone();
    }

    /// <summary>Hides the inputs and outputs, because they include passwords.</summary>
    public override string ToString() => Urn;

    private static IEnumerable<JsonObject> Entries(JsonNode state, string part) =>
        (state["deployment"]?[part] as JsonArray ?? []).OfType<JsonObject>();

    private static Diagnostic? CheckFormat(JsonObject entry)
    {
        var type = $"{entry["type"]}";
        if ((bool?)entry["custom"] is not true || !PlannedStep.IsOwn(type))
            return null;

        // Only the provider can check an input that is encrypted.
        var inputs = (Reveal(entry["inputs"]) as JsonObject ?? []).ToImmutableDictionary(
            input => input.Key,
            input => HasSecret(input.Value) ? PropertyValue.Computed : InputValues.Write(input.Value));
        return StateFormat.Check(PlannedStep.NameIn($"{entry["urn"]}"), type, inputs);
    }

    private static StateResource Read(JsonObject entry, bool isPending)
    {
        var outputs = Reveal(entry["outputs"]) as JsonObject ?? [];
        var isOutdated = isPending || (bool?)entry["pendingReplacement"] is true;
        var resource = new StateResource(
            (string?)entry["urn"] ?? "", (string?)entry["type"] ?? "", (string?)entry["parent"] ?? "",
            Reveal(entry["inputs"]) as JsonObject ?? [])
        {
            Outputs = isOutdated ? new JsonObject() : outputs,
            IsProtected = (bool?)entry["protect"] is true,
            FormatError = CheckFormat(entry),
        };
        resource.SetIdentity(outputs[IdentityName]);
        return resource;
    }

    /// <summary>
    /// Unwraps all secrets that aren't encrypted. Such a secret is a map with the marker, and its JSON in "plaintext".
    /// </summary>
    private static JsonNode? Reveal(JsonNode? node) => node switch
    {
        JsonObject secret when secret.ContainsKey(PulumiSecret.Marker) && (string?)secret["plaintext"] is { } json =>
            Reveal(JsonNode.Parse(json)),
        JsonObject map => new JsonObject(map.Select(entry => KeyValuePair.Create(entry.Key, Reveal(entry.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Reveal)]),
        _ => node?.DeepClone(),
    };

    private static bool HasSecret(JsonNode? node) =>
        node is not null && node.ToJsonString().Contains(PulumiSecret.Marker, StringComparison.Ordinal);
}
