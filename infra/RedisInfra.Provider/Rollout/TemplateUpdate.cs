using System.Text.Json.Nodes;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// A change of a declared pod template, before Kubernetes has seen it. Only what has changed is laid over the live
/// template, so whatever webhooks and other tools have put there stays, as in a server-side apply. Pure.
/// </summary>
/// <param name="Old">The template that was declared before.</param>
/// <param name="New">The template that is declared now. A part that is secret or unknown may be a string.</param>
internal sealed record TemplateUpdate(JsonNode? Old, JsonNode? New)
{
    /// <summary>
    /// The values that mean the same as a missing field, because the API server fills them in or leaves them out. If
    /// one is missing here, a preview may announce a restart that doesn't happen, but never the other way round.
    /// See https://github.com/kubernetes/kubernetes/blob/v1.34.0/pkg/apis/core/v1/defaults.go.
    /// </summary>
    private static readonly HashSet<(string Field, string Value)> s_defaults =
    [
        ("dnsPolicy", "ClusterFirst"), ("schedulerName", "default-scheduler"), ("terminationGracePeriodSeconds", "30"),
        ("imagePullPolicy", "IfNotPresent"), ("terminationMessagePath", "/dev/termination-log"),
        ("terminationMessagePolicy", "File"), ("protocol", "TCP"), ("apiVersion", "v1"), ("divisor", "0"),
        ("scheme", "HTTP"), ("initialDelaySeconds", "0"), ("timeoutSeconds", "1"), ("periodSeconds", "10"),
        ("successThreshold", "1"), ("failureThreshold", "3"), ("defaultMode", "420"), ("expirationSeconds", "3600"),
        ("hostNetwork", "false"), ("readOnly", "false"), ("subPath", ""), ("value", ""), ("type", ""),
    ];

    /// <summary>Why a pod restarts after this update: see <see cref="RestartRules.Reasons"/>.</summary>
    /// <param name="kind">The kind of the pod's workload.</param>
    /// <param name="current">The template from which the pod was created.</param>
    /// <param name="live">The template in the cluster, to which the update is applied.</param>
    public IReadOnlyList<string> RestartReasons(string kind, JsonNode? current, JsonNode? live) =>
        RestartRules.Reasons(kind, Canonical(current), Next(live));

    /// <summary>What the update means for a pod of a StatefulSet: see <see cref="InPlaceRules.Between"/>.</summary>
    public TemplateChange ChangeOf(JsonNode? current, JsonNode? live) =>
        InPlaceRules.Between(Canonical(current), Next(live));

    private JsonNode? Next(JsonNode? live) => Canonical(Apply(Canonical(live), Canonical(Old), Canonical(New)));

    private static JsonNode? Apply(JsonNode? live, JsonNode? old, JsonNode? declared)
    {
        if (JsonNode.DeepEquals(old, declared))
            return live?.DeepClone();

        return (live, old, declared) switch
        {
            (JsonObject map, JsonObject or null, JsonObject or null) =>
                ApplyToMap(map, old as JsonObject ?? [], declared as JsonObject ?? []),
            (JsonArray list, JsonArray or null, JsonArray or null) =>
                ApplyToList(list, old as JsonArray ?? [], declared as JsonArray ?? []),
            _ => declared?.DeepClone(),
        };
    }

    private static JsonObject ApplyToMap(JsonObject live, JsonObject old, JsonObject declared)
    {
        var keys = live.Concat(declared).Select(entry => entry.Key).Distinct();
        return new(keys.Select(key => KeyValuePair.Create(key, Apply(live[key], old[key], declared[key]))));
    }

    /// <summary>Items with names are matched by their names, because others may have added items.</summary>
    private static JsonArray ApplyToList(JsonArray live, JsonArray old, JsonArray declared)
    {
        if (NamesIn(live) is { } liveNames && NamesIn(old) is { } oldNames && NamesIn(declared) is { } newNames)
        {
            var kept = liveNames.Except(oldNames.Except(newNames));
            var keepsOrder = oldNames.Intersect(newNames).SequenceEqual(newNames);
            var names = keepsOrder ? kept : newNames.Union(kept);
            return [.. names.Select(name => Apply(Named(live, name), Named(old, name), Named(declared, name)))];
        }

        var hasSameItems = live.Count == old.Count && old.Count == declared.Count;
        return hasSameItems
            ? [.. live.Select((item, index) => Apply(item, old[index], declared[index]))]
            : declared.DeepClone().AsArray();
    }

    /// <summary>Null unless each item has a name of its own.</summary>
    private static List<string>? NamesIn(JsonArray list)
    {
        var names = list.Select(NameOf).OfType<string>().Distinct().ToList();
        return names.Count == list.Count ? names : null;
    }

    private static JsonNode? Named(JsonArray list, string name) => list.FirstOrDefault(item => NameOf(item) == name);

    private static string? NameOf(JsonNode? item) => (item as JsonObject)?["name"]?.ToString();

    /// <summary>A copy that is the same whether or not the API server has completed the template.</summary>
    private static JsonNode? Canonical(JsonNode? template)
    {
        if (template is not JsonObject)
            return template;

        var spec = CanonicalField("spec", template["spec"], parent: "") ?? new JsonObject();
        // The API server repeats serviceAccountName under its former name.
        (spec as JsonObject)?.Remove("serviceAccount");
        return new JsonObject { ["metadata"] = template["metadata"]?.DeepClone(), ["spec"] = spec };
    }

    /// <returns>Null for a value that is empty or a default.</returns>
    private static JsonNode? CanonicalField(string name, JsonNode? value, string parent)
    {
        switch (value)
        {
            case JsonObject map:
                var fields = map.Select(
                    entry => KeyValuePair.Create(entry.Key, CanonicalField(entry.Key, entry.Value, name)));
                var set = new JsonObject(fields.Where(entry => entry.Value is not null));
                return set.Count == 0 ? null : set;
            case JsonArray list:
                return list.Count == 0 ? null : new JsonArray([.. list.Select(item => CanonicalField("", item, name))]);
            case JsonValue when parent is "requests" or "limits" || name is "sizeLimit":
                return TemplateEdits.AmountIn($"{value}") is { } amount ? $"{amount:0.###}" : value.DeepClone();
            default:
                return s_defaults.Contains((name, $"{value}")) ? null : value?.DeepClone();
        }
    }
}
