using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// The annotations with which <c>helm upgrade</c>, Argo CD and Flux keep an object that is no longer rendered.
/// <c>helm uninstall</c> ignores them, because it only reads the annotations in the release's own manifest.
/// </summary>
internal static class KeepAnnotations
{
    private const string SyncOptions = "argocd.argoproj.io/sync-options";

    /// <summary>The values that the annotations had before, as a merge patch for a rollback.</summary>
    private const string Before = "redisinfra.io/annotations-before";

    /// <summary>The annotations for an object. Its other sync options of Argo CD stay.</summary>
    public static JsonObject For(JsonObject found)
    {
        var options = $"{AnnotationOf(found, SyncOptions)}"
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Where(option => option.Split('=')[0] is not ("Prune" or "Delete"));
        return new JsonObject
        {
            ["helm.sh/resource-policy"] = "keep",
            [SyncOptions] = string.Join(',', [.. options, "Prune=false", "Delete=false"]),
            ["kustomize.toolkit.fluxcd.io/prune"] = "disabled",
        };
    }

    /// <summary>The merge patch that sets the annotations, and notes their former values once.</summary>
    public static JsonObject AddTo(JsonObject found)
    {
        var annotations = For(found);
        var before = new JsonObject();
        foreach (var (key, _) in annotations)
            before[key] = AnnotationOf(found, key);
        annotations[Before] = AnnotationOf(found, Before) ?? before.ToJsonString();
        return MergePatch.Annotations(annotations);
    }

    /// <summary>The merge patch that reverts <see cref="AddTo"/>.</summary>
    public static JsonObject RemoveFrom(JsonObject found)
    {
        var annotations = JsonNode.Parse(AnnotationOf(found, Before) ?? "{}")!.AsObject();
        annotations[Before] = null;
        return MergePatch.Annotations(annotations);
    }

    private static string? AnnotationOf(JsonObject found, string key) =>
        (string?)found["metadata"]?["annotations"]?[key];
}
