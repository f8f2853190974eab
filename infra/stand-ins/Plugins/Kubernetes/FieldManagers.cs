using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Who owns the fields of an object.</summary>
internal static class FieldManagers
{
    /// <summary>The owner of what the official provider has created, which it does without an apply.</summary>
    private const string Creator = "pulumi-kubernetes";

    /// <summary>
    /// A resource's own manager, as its annotation or the state has it. Otherwise it follows from the URN, so that it
    /// is known even when the run that created the object was killed.
    /// </summary>
    public static string Of(string urn, Bag inputs, Bag outputs) =>
        ObjectName.Annotation(inputs, "pulumi.com/patchFieldManager") ?? outputs.Text(Checkpoint.FieldManager)
        ?? $"{Creator}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(urn)))[..8]}";

    public static string Names(JsonObject live) =>
        string.Join(", ", Entries(live).Select(e => (string?)e["manager"]).Distinct().Order(StringComparer.Ordinal));

    /// <summary>
    /// The merge patch that gives the fields of kubectl and of the official provider's creation to
    /// <paramref name="manager"/>; null when there are none. The next apply removes the undeclared fields among them.
    /// </summary>
    public static JsonObject? TakeOver(JsonObject live, string manager)
    {
        var entries = Entries(live).Select(e => e.DeepClone()).ToList();
        if (entries.Find(IsTakenOver) is not { } first)
            return null;
        foreach (var other in entries.FindAll(e => e != first && (IsTakenOver(e) || Is(e, manager, "Apply"))))
        {
            Merge(first["fieldsV1"]!.AsObject(), other["fieldsV1"]!.AsObject());
            entries.Remove(other);
        }

        (first["manager"], first["operation"]) = (manager, "Apply");
        return new()
        {
            ["metadata"] = new JsonObject
            {
                ["resourceVersion"] = live["metadata"]!["resourceVersion"]?.DeepClone(),
                ["managedFields"] = new JsonArray([.. entries]),
            },
        };
    }

    /// <summary>
    /// The merge patch that makes a newly applied object look as if the official provider had created it; null if
    /// <paramref name="manager"/> has applied nothing.
    /// </summary>
    public static JsonObject? GiveToCreator(JsonObject applied, string manager)
    {
        var entries = Entries(applied).Select(e => e.DeepClone()).ToList();
        if (entries.Find(e => Is(e, manager, "Apply")) is not { } own)
            return null;

        (own["manager"], own["operation"]) = (Creator, "Update");
        return new() { ["metadata"] = new JsonObject { ["managedFields"] = new JsonArray([.. entries]) } };
    }

    private static bool IsTakenOver(JsonNode entry) =>
        Is(entry, Creator, "Update") || Is(entry, "before-first-apply", "Update")
        || ($"{entry["manager"]}".StartsWith("kubectl", StringComparison.Ordinal) && entry["subresource"] is null);

    private static bool Is(JsonNode entry, string manager, string operation) =>
        (string?)entry["manager"] == manager && (string?)entry["operation"] == operation
        && entry["subresource"] is null;

    private static void Merge(JsonObject fields, JsonObject more)
    {
        foreach (var (name, inner) in more)
            Merge((fields[name] ??= new JsonObject()).AsObject(), inner!.AsObject());
    }

    private static IEnumerable<JsonObject> Entries(JsonObject live) =>
        (live["metadata"]?["managedFields"] as JsonArray ?? []).OfType<JsonObject>();
}
