using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// The annotations with which <c>helm upgrade</c>, Argo CD and Flux keep an object that is no longer rendered.
/// <c>helm uninstall</c> ignores them, because it only reads the annotations in the release's own manifest.
/// </summary>
internal static class KeepAnnotations
{
    /// <summary>Lists the annotations that were added, so that a rollback removes no annotation of the user.</summary>
    private const string Added = "redisinfra.io/added-annotations";

    public static IReadOnlyDictionary<string, string> All { get; } = new Dictionary<string, string>
    {
        ["helm.sh/resource-policy"] = "keep",
        ["argocd.argoproj.io/sync-options"] = "Prune=false,Delete=false",
        ["kustomize.toolkit.fluxcd.io/prune"] = "disabled",
    };

    /// <summary>The merge patch that adds the annotations which an object lacks.</summary>
    public static JsonObject AddTo(JsonObject found)
    {
        var missing = All.Keys.Where(key => found["metadata"]?["annotations"]?[key] is null).ToList();
        var annotations = new JsonObject { [Added] = string.Join(',', AddedTo(found).Union(missing)) };
        foreach (var key in missing)
            annotations[key] = All[key];
        return MergePatch.Annotations(annotations);
    }

    /// <summary>The merge patch that reverts <see cref="AddTo"/>.</summary>
    public static JsonObject RemoveFrom(JsonObject found)
    {
        var annotations = new JsonObject { [Added] = null };
        foreach (var key in AddedTo(found))
            annotations[key] = null;
        return MergePatch.Annotations(annotations);
    }

    private static string[] AddedTo(JsonObject found) =>
        $"{found["metadata"]?["annotations"]?[Added]}".Split(',', StringSplitOptions.RemoveEmptyEntries);
}
