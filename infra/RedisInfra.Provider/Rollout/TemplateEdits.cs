using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Finds the changes by hand to a workload's pod template that an update reverts. Pure.
/// </summary>
/// <remarks>
/// Values alone can't tell that, because a mutating webhook changes them again at every apply. But whoever changes or
/// removes a field takes it away from our field manager, and a webhook doesn't. So a declared field was edited if our
/// manager no longer owns it, and it has another value.
/// See https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management.
/// </remarks>
internal static partial class TemplateEdits
{
    /// <summary>Whether an update reverts something in the pod template of the workload.</summary>
    public static bool IsEdited(DeclaredPod declared, JsonObject workload) =>
        HasEditedValue(declared, workload, workload["spec"]?["template"]);

    /// <summary>Whether only Pulumi has written the workload, with what transformations and webhooks change.</summary>
    public static bool IsUntouched(DeclaredPod declared, JsonObject workload)
    {
        // Whoever only removes a field owns nothing, and so isn't an editor.
        var owners = OwnersOf(workload);
        return owners.HasPulumi && owners.LastEditor is null && !IsEdited(declared, workload);
    }

    /// <summary>Whether somebody other than Pulumi has set a field in the spec of the workload's pods.</summary>
    public static bool HasEditor(JsonObject workload) => OwnersOf(workload).SpecEditors
        .Any(editor => !editor.WroteWholeObject && editor.SpecFields["f:template"]?["f:spec"] is not null);

    /// <summary>The amount of a quantity such as 1Gi; null for any other string.</summary>
    public static decimal? AmountIn(string text) =>
        Quantity().IsMatch(text) ? JsonValue.Create(text).As<ResourceQuantity>().ToDecimal() : null;

    /// <summary>Whether a pod or a template lacks the declared value of a field that our manager has lost.</summary>
    public static bool HasEditedValue(DeclaredPod declared, JsonObject workload, JsonNode? actual)
    {
        var ourFields = OwnersOf(workload).DeclaredTemplateFields.ToList();
        var template = declared.ToTemplate();
        return ourFields.Count > 0 && ourFields.All(owned => Differs(template, actual, owned));
    }

    /// <summary>Whether a restart takes a server away from files that a change by hand has given it.</summary>
    /// <param name="pod">A pod that restarts.</param>
    /// <param name="declared">The declared pod template.</param>
    /// <param name="last">The template of the last update; the declared template if that isn't known.</param>
    /// <param name="workload">The pod's workload; null if it was deleted.</param>
    public static bool MovesFiles(V1Pod pod, DeclaredPod declared, DeclaredPod last, JsonObject? workload)
    {
        // A pod that is as it was last declared only moves by a declared change of storage, which has its own checks.
        if (!DataLocation.Differs(declared.TypedSpec, pod) || !DataLocation.Differs(last.TypedSpec, pod))
            return false;
        if (workload is null || !IsUntouched(last, workload))
            return true;

        // What a transformation or a webhook has changed in the workload, it changes again for the next pod.
        var applied = workload["spec"]?["template"]?["spec"]?.As<V1PodSpec>();
        return applied is null || DataLocation.Differs(applied, pod);
    }

    private static FieldOwners OwnersOf(JsonObject workload) => new(workload.Metadata().ManagedFields ?? []);

    /// <param name="declared">The declared value of a field.</param>
    /// <param name="actual">The value in the cluster; null if the field is missing.</param>
    /// <param name="owned">What our manager owns of the field, in the format FieldsV1; null for nothing.</param>
    private static bool Differs(JsonNode? declared, JsonNode? actual, JsonNode? owned) => declared switch
    {
        null => false,
        JsonObject map => map.Any(
            entry => FieldDiffers(entry.Key, entry.Value, actual?[entry.Key], owned?[$"f:{entry.Key}"])),
        JsonArray list => ListDiffers(list, actual as JsonArray ?? [], owned as JsonObject),
        _ => owned is null && !IsSameValue($"{declared}", actual?.ToString()),
    };

    /// <summary>Selectors and references are atomic: a manager owns them as a whole, or not at all.</summary>
    private static bool FieldDiffers(string name, JsonNode? declared, JsonNode? actual, JsonNode? owned)
    {
        var isSelector = name.EndsWith("Selector", StringComparison.Ordinal)
            || name == "requiredDuringSchedulingIgnoredDuringExecution";
        var isAtomic = isSelector || name.EndsWith("Ref", StringComparison.Ordinal);
        if (isAtomic && owned is not null)
            return false;
        if (name == "nodeSelector" && declared is JsonObject { Count: > 0 })
            return !JsonNode.DeepEquals(declared, actual);
        return Differs(declared, actual, owned);
    }

    private static bool ListDiffers(JsonArray declared, JsonArray actual, JsonObject? owned)
    {
        // A list without entries for its items is atomic, and ours.
        if (declared.Count == 0 || owned is { Count: 0 })
            return false;
        if (owned is not null)
            return declared.OfType<JsonObject>().Any(item => ItemDiffers(item, actual, owned));
        return declared.Count != actual.Count
            || declared.Zip(actual).Any(pair => Differs(pair.First, pair.Second, owned: null));
    }

    /// <summary>The entry of an item is named after the item's key, as in <c>k:{"name":"redis"}</c>.</summary>
    private static bool ItemDiffers(JsonObject declared, JsonArray actual, JsonObject owned)
    {
        foreach (var (name, fields) in owned.Where(entry => entry.Key.StartsWith("k:", StringComparison.Ordinal)))
        {
            var key = JsonNode.Parse(name[2..])!.AsObject();
            if (HasKey(declared, key))
                return Differs(declared, DeclaredPod.Items(actual).FirstOrDefault(item => HasKey(item, key)), fields);
        }

        return actual.All(item => Differs(declared, item, owned: null));
    }

    /// <summary>A declared item may leave out a part of its key that has a default, such as a protocol.</summary>
    private static bool HasKey(JsonObject item, JsonObject key) =>
        key.All(part => item[part.Key] is null || $"{item[part.Key]}" == $"{part.Value}");

    /// <summary>The API server leaves out empty values, and writes a quantity such as 1024Mi as 1Gi.</summary>
    private static bool IsSameValue(string declared, string? actual)
    {
        if (actual is null)
            return declared is "" or "0" or "false";
        return declared == actual || (AmountIn(declared) is { } amount && amount == AmountIn(actual));
    }

    [GeneratedRegex(@"^[0-9]{1,14}(\.[0-9]{1,3})?([mkMGT]|[KMGT]i)?$")]
    private static partial Regex Quantity();
}
