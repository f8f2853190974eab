using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Drift;

/// <summary>
/// Finds the fields in the spec of an object that another manager owns, and that the manifest doesn't have.
/// Defaults and the changes of webhooks have no owner, so they don't count.
/// </summary>
public static class AddedFields
{
    /// <summary>The fields that never count, including the fields inside them.</summary>
    private static readonly string[] s_ignored =
    [
        // These have their own rules.
        "spec.replicas", "spec.selector", "spec.paused", "spec.suspend", "spec.persistentVolumeClaimRetentionPolicy",
        // Tools such as kubectl rollout restart annotate the pod template.
        "spec.template.metadata", "spec.jobTemplate.metadata", "spec.jobTemplate.spec.template.metadata",
        // Kubernetes and the controllers of load balancers assign the addresses.
        "spec.clusterIP", "spec.clusterIPs", "spec.ipFamilies", "spec.ipFamilyPolicy", "spec.externalIPs",
        "spec.loadBalancerIP", "spec.loadBalancerClass", "spec.allocateLoadBalancerNodePorts",
        "spec.healthCheckNodePort",
        // These only say how much history is kept.
        "spec.revisionHistoryLimit", "spec.successfulJobsHistoryLimit", "spec.failedJobsHistoryLimit",
    ];

    /// <summary>
    /// The fields that are known to do harm, each with its harmless default; null if it has no default. Of a manager
    /// that has written the whole object, only these fields count.
    /// </summary>
    private static readonly Dictionary<string, string?> s_defaultByRiskyField = new()
    {
        ["spec.internalTrafficPolicy"] = "Cluster",
        ["spec.externalTrafficPolicy"] = "Cluster",
        ["spec.publishNotReadyAddresses"] = "false",
        ["spec.ingress"] = null,
        ["spec.ordinals.start"] = "0",
        ["spec.updateStrategy.rollingUpdate.partition"] = "0",
        ["spec.unhealthyPodEvictionPolicy"] = "IfHealthyBudget",
        ["spec.jobTemplate.spec.suspend"] = "false",
        ["spec.jobTemplate.spec.template.spec.activeDeadlineSeconds"] = null,
    };

    /// <summary>The paths of the fields that the editor has added: "spec.template.spec.nodeSelector".</summary>
    public static IEnumerable<string> Find(AppliedObject applied, ObservedObject found, ObservedEditor editor)
    {
        // Kubernetes and storage drivers complete the specs of volumes.
        if (found.Kind is Kinds.Pvc or Kinds.Volume)
            return [];
        return Undeclared("spec", editor.SpecFields, applied.Inputs["spec"], found.Content["spec"])
            .Where(field => Counts(field, editor))
            .Select(field => field.Path);
    }

    /// <summary>The paths of the fields that kubectl has added, and that an update to this manifest removes.</summary>
    public static IEnumerable<string> RemovedBy(JsonNode? manifest, ObservedObject found) => found.KubectlFields
        .SelectMany(owned => Undeclared("", owned, manifest, found.Content))
        .Select(field => field.Path.TrimStart('.'))
        .Where(path => !path.EndsWith("/last-applied-configuration", StringComparison.Ordinal))
        .Distinct();

    /// <summary>A copy of the object without the fields that an update to this manifest removes.</summary>
    public static JsonObject AfterUpdate(JsonNode? manifest, ObservedObject found) =>
        Without(found.KubectlFields, manifest, found);

    /// <summary>A copy of the object without what anybody has added to its spec, as a replacement leaves it.</summary>
    public static JsonObject AfterReplacement(JsonNode? manifest, ObservedObject found)
    {
        var owned = found.Editors.Select(editor => new JsonObject { ["f:spec"] = editor.SpecFields.DeepClone() });
        return Without(owned, manifest, found);
    }

    private static JsonObject Without(IEnumerable<JsonObject> owners, JsonNode? manifest, ObservedObject found)
    {
        var copy = found.Content.DeepClone().AsObject();
        foreach (var (_, value) in owners.SelectMany(owned => Undeclared("", owned, manifest, copy)).ToList())
        {
            if (value.Parent is JsonObject map)
                map.Remove(value.GetPropertyName());
            else if (value.Parent is JsonArray list)
                list.Remove(value);
        }

        return copy;
    }

    private static bool Counts(Field field, ObservedEditor editor)
    {
        var isEmpty = field.Value is JsonObject { Count: 0 } or JsonArray { Count: 0 };
        if (isEmpty || IsIgnored(field.Path))
            return false;
        if (s_defaultByRiskyField.TryGetValue(field.Path, out var harmless))
            return field.Value.ToString() != harmless;
        return !editor.WroteWholeObject;
    }

    private static bool IsIgnored(string path) =>
        path.EndsWith(".nodePort", StringComparison.Ordinal)
        || s_ignored.Any(ignored => path == ignored || path.StartsWith($"{ignored}.", StringComparison.Ordinal));

    /// <param name="path">The path of a field.</param>
    /// <param name="owned">What the editor owns of the field, in the format FieldsV1.</param>
    /// <param name="declared">The value in the manifest; null if it has none.</param>
    /// <param name="live">The value in the cluster; null if it has none.</param>
    private static IEnumerable<Field> Undeclared(string path, JsonObject owned, JsonNode? declared, JsonNode? live)
    {
        // A preview has a string in place of a secret or unknown map.
        if (live is null || declared is JsonValue || FieldChanges.IsEncrypted(declared))
            return [];

        // The entry "." stands for the field itself.
        var parts = owned.Where(part => part.Key != ".").ToList();
        if (parts.Count > 0)
            return parts.SelectMany(part => UndeclaredInPart(path, part.Key, part.Value!.AsObject(), declared, live));
        if (declared is null)
            return [new Field(path, live)];

        // A manager owns an atomic list, such as the rules of a NetworkPolicy, as a whole.
        return declared is JsonArray ? UndeclaredInValue(path, declared, live) : [];
    }

    /// <summary>A part is a field of a map, as in <c>f:env</c>, or an item, as in <c>k:{"name":"redis"}</c>.</summary>
    private static IEnumerable<Field> UndeclaredInPart(
        string path, string part, JsonObject owned, JsonNode? declared, JsonNode live)
    {
        if (part.StartsWith("f:", StringComparison.Ordinal))
        {
            var name = part[2..];
            return Undeclared($"{path}.{name}", owned, (declared as JsonObject)?[name], (live as JsonObject)?[name]);
        }

        if (!part.StartsWith("k:", StringComparison.Ordinal))
            return [];

        var key = JsonNode.Parse(part[2..])!.AsObject();
        var itemPath = $"{path}[{string.Join('/', key.Select(term => $"{term.Value}"))}]";
        var liveItem = FindItem(live, key);
        if (FindItem(declared, key) is { } declaredItem)
            return Undeclared(itemPath, owned, declaredItem, liveItem);
        return liveItem is null ? [] : [new Field(itemPath, liveItem)];
    }

    /// <summary>A list of another length isn't searched, because <see cref="FieldChanges"/> reports it.</summary>
    private static IEnumerable<Field> UndeclaredInValue(string path, JsonNode? declared, JsonNode? live)
    {
        if (live is null || FieldChanges.IsEncrypted(declared))
            return [];
        if (declared is null)
            return [new Field(path, live)];
        if (declared is JsonObject fields && live is JsonObject map)
            return map.SelectMany(entry => UndeclaredInValue($"{path}.{entry.Key}", fields[entry.Key], entry.Value));
        if (declared is JsonArray items && live is JsonArray list && items.Count == list.Count)
            return list.SelectMany((item, index) => UndeclaredInValue($"{path}[{index}]", items[index], item));
        return [];
    }

    /// <summary>A declared item may leave out a part of its key that has a default, such as a protocol.</summary>
    private static JsonObject? FindItem(JsonNode? list, JsonObject key) => (list as JsonArray)?.OfType<JsonObject>()
        .FirstOrDefault(item => key.All(term => item[term.Key] is null || $"{item[term.Key]}" == $"{term.Value}"));

    private sealed record Field(string Path, JsonNode Value);
}
