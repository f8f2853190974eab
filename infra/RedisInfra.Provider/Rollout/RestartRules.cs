using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Says whether a pod restarts: it does if its template differs from its workload's, whatever has caused that, unless
/// <see cref="InPlaceRules"/> allows the difference. Previews ask with the template that an update will leave, and the
/// Rollout with the template that it finds. Pure.
/// </summary>
internal static class RestartRules
{
    /// <summary>The annotation that <c>kubectl rollout restart</c> adds, and that the next update removes.</summary>
    private const string RestartedAt = "kubectl.kubernetes.io/restartedAt";

    /// <summary>The names of what differs, such as "image".</summary>
    /// <param name="kind">The kind of the pod's workload.</param>
    /// <param name="current">The template from which the pod was created.</param>
    /// <param name="next">The template of the workload after the update.</param>
    public static IReadOnlyList<string> Reasons(string kind, JsonNode? current, JsonNode? next) =>
        [.. Differences(Significant(kind, current), Significant(kind, next), name: "template")];

    /// <summary>Whether a pod lacks the template that its StatefulSet has now.</summary>
    public static bool IsOutdated(V1Pod pod, V1StatefulSet set, PodRevisions revisions)
    {
        if (!StuckPods.HasOtherRevision(pod, set))
            return false;

        // Without its revision, nothing shows that the pod may stay.
        var current = revisions.TemplateOf(pod);
        var next = revisions.TemplateOf(set);
        return current is null || next is null || Reasons(Kinds.StatefulSet, current, next).Count > 0;
    }

    private static JsonNode? Significant(string kind, JsonNode? template)
    {
        if (template is not JsonObject)
            return template;

        var metadata = template["metadata"] as JsonObject ?? [];
        var annotations = metadata["annotations"]?.DeepClone() ?? new JsonObject();
        // Kubernetes itself restarts the pods of a Deployment, also for this annotation.
        if (kind == Kinds.StatefulSet)
            (annotations as JsonObject)?.Remove(RestartedAt);
        return new JsonObject
        {
            ["labels"] = metadata["labels"]?.DeepClone() ?? new JsonObject(),
            ["annotations"] = annotations,
            ["finalizers"] = metadata["finalizers"]?.DeepClone(),
            ["spec"] = template["spec"]?.DeepClone(),
        };
    }

    /// <summary>The names of the innermost properties that differ.</summary>
    private static IEnumerable<string> Differences(JsonNode? current, JsonNode? next, string name)
    {
        if (JsonNode.DeepEquals(current, next))
            return [];
        if (IsSecretVolume(current, "config"))
            return ["configuration"];
        if (IsSecretVolume(current, PodLayout.Agent))
            return ["a new agent"];

        if (current is JsonObject currentMap && next is JsonObject nextMap)
        {
            var keys = currentMap.Select(entry => entry.Key).Union(nextMap.Select(entry => entry.Key));
            var isAgent = $"{currentMap["name"]}" == PodLayout.Agent;
            return keys.SelectMany(key =>
            {
                // These keys don't tell the user what changes, so the outer property is named.
                var isVague = key is "name" or "value" || name == "labels";
                var names = Differences(currentMap[key], nextMap[key], isVague ? name : key);
                return isAgent && key == "resources" ? names.Select(resource => $"the agent's {resource}") : names;
            });
        }

        if (current is JsonArray currentList && next is JsonArray nextList && currentList.Count == nextList.Count)
            return currentList.Zip(nextList).SelectMany(pair => Differences(pair.First, pair.Second, name));
        return [name];
    }

    private static bool IsSecretVolume(JsonNode? node, string name) =>
        node is JsonObject volume && volume["secret"] is not null && $"{volume["name"]}" == name;
}
