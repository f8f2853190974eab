using System.Text.Json;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Reads who has written which fields of an object. Whoever changes a field takes it away from its earlier owner. See
/// https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management.
/// </summary>
internal sealed class FieldOwners(IList<V1ManagedFieldsEntry> entries)
{
    /// <summary>The manager under whose name Pulumi's Kubernetes provider creates objects.</summary>
    public const string Creator = "pulumi-kubernetes";

    private static readonly string s_providerManager = new ApplyOptions().FieldManager;

    /// <summary>
    /// A manager that has written a whole object owns the map of its labels ("."), or a label that no edit adds.
    /// </summary>
    private static readonly string[] s_labelsOfWholeObjects = [".", "f:app.kubernetes.io/instance", "f:helm.sh/chart"];

    public bool HasPulumi => entries.Any(IsPulumi);

    /// <summary>The last manager other than Pulumi and our provider that has written the spec or the data.</summary>
    public string? LastEditor => Editors.MaxBy(entry => entry.Time)?.Manager;

    /// <summary>Whether our provider has written the object later than <see cref="LastEditor"/>.</summary>
    public bool IsProviderLast =>
        entries.Where(IsProvider).Max(entry => entry.Time) > Editors.Max(entry => entry.Time);

    /// <summary>
    /// What each manager that has written a workload's declared pod template still owns of it, in the format FieldsV1;
    /// null for nothing. That is Pulumi, or the tool that has restored the workload, so such a manager is known by the
    /// template's digest, and not by its name.
    /// </summary>
    public IEnumerable<JsonNode?> DeclaredTemplateFields => entries
        .Select(entry => entry.FieldsV1).OfType<JsonElement>()
        .Select(fields => JsonNode.Parse(fields.GetRawText()))
        .Where(fields => fields?["f:metadata"]?["f:annotations"]?[$"f:{TemplateAnnotation.Key}"] is not null)
        .Select(fields => fields?["f:spec"]?["f:template"]);

    /// <summary>The managers other than Pulumi and our provider that own fields in the spec.</summary>
    public IEnumerable<ObservedEditor> SpecEditors => Editors.Select(ReadSpecEditor).OfType<ObservedEditor>();

    /// <inheritdoc cref="ObservedObject.KubectlFields"/>
    public IEnumerable<JsonObject> KubectlFields => entries.Where(IsKubectl)
        .Select(entry => entry.FieldsV1).OfType<JsonElement>()
        .Select(fields => JsonNode.Parse(fields.GetRawText())!.AsObject());

    private IEnumerable<V1ManagedFieldsEntry> Editors =>
        entries.Where(entry => !IsPulumi(entry) && !IsProvider(entry) && ContentOf(entry).Any());

    /// <param name="path">The path of a field in the spec: "spec.replicas".</param>
    public bool IsOwnedByPulumi(string path) => entries.Where(IsPulumi).SelectMany(ContentOf).Contains(path);

    /// <param name="path">The path of a field in the data: "data.password".</param>
    public bool IsOwnedByProvider(string path) => entries.Where(IsProvider).SelectMany(ContentOf).Contains(path);

    private static ObservedEditor? ReadSpecEditor(V1ManagedFieldsEntry entry)
    {
        var fields = entry.FieldsV1 is JsonElement json ? JsonNode.Parse(json.GetRawText()) : null;
        if (fields?["f:spec"] is not JsonObject spec)
            return null;

        var labels = fields["f:metadata"]?["f:labels"];
        return new ObservedEditor(entry.Manager ?? "", spec)
        {
            WroteWholeObject = s_labelsOfWholeObjects.Any(label => labels?[label] is not null),
        };
    }

    /// <summary>The managers that the function fixCSAFieldManagers of pulumi-kubernetes replaces.</summary>
    private static bool IsKubectl(V1ManagedFieldsEntry entry) =>
        entry is { Subresource: null or "", Manager: { } name }
        && (name.StartsWith("kubectl", StringComparison.Ordinal) || name == "before-first-apply");

    private static bool IsProvider(V1ManagedFieldsEntry entry) => entry.Manager == s_providerManager;

    private static bool IsPulumi(V1ManagedFieldsEntry entry) => entry.Manager is DeclaredObject.FieldManager or Creator;

    /// <summary>The paths of the fields that a manager owns in the spec or in the data.</summary>
    private static IEnumerable<string> ContentOf(V1ManagedFieldsEntry entry)
    {
        if (entry.FieldsV1 is not JsonElement { ValueKind: JsonValueKind.Object } fields)
            return [];
        return fields.EnumerateObject().Where(field => field.Name is "f:spec" or "f:data").SelectMany(PathsIn);
    }

    private static IEnumerable<string> PathsIn(JsonProperty field)
    {
        var name = field.Name.StartsWith("f:", StringComparison.Ordinal) ? field.Name[2..] : field.Name;
        var inner = field.Value.EnumerateObject().SelectMany(PathsIn).Select(path => $"{name}.{path}");
        return inner.DefaultIfEmpty(name);
    }
}
