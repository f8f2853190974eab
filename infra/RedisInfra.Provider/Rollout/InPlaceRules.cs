using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Rollout;

/// <summary>What it takes to give a pod another template.</summary>
internal enum TemplateChange
{
    /// <summary>At most labels and annotations are patched.</summary>
    Metadata,

    /// <summary>The pod of a Redis server also gets more memory or CPU.</summary>
    Growth,

    /// <summary>The pod is replaced.</summary>
    Restart,
}

/// <summary>
/// The exceptions to <see cref="RestartRules"/>: the changes that the running pod of a StatefulSet can be given. A part
/// of a template that is secret or unknown may be a string. Pure.
/// </summary>
internal static class InPlaceRules
{
    /// <summary>The properties of a pod's spec that have containers.</summary>
    public static IReadOnlyList<string> ContainerLists { get; } = ["initContainers", "containers"];

    public static IReadOnlyList<string> Sides { get; } = ["requests", "limits"];

    public static IReadOnlyList<string> Resources { get; } = ["memory", "cpu"];

    /// <param name="current">The template from which the pod was created; null if that isn't known.</param>
    /// <param name="next">The template that the pod should have; null if that isn't known.</param>
    public static TemplateChange Between(JsonNode? current, JsonNode? next)
    {
        if (current is not JsonObject || next is not JsonObject)
            return TemplateChange.Restart;
        var hasOtherReasons = RestartRules.Reasons(Kinds.StatefulSet, FixedPart(current), FixedPart(next)).Count > 0;
        return hasOtherReasons ? TemplateChange.Restart : OfResources(current, next);
    }

    /// <summary>Like <see cref="Between"/>, for templates that are known to differ in nothing that is fixed.</summary>
    public static TemplateChange OfResources(JsonNode current, JsonNode next)
    {
        var changes = AmountChanges(current, next).ToList();
        var hasOtherBudget = BudgetOf(current) != BudgetOf(next);
        if (changes.Count == 0 && !hasOtherBudget)
            return TemplateChange.Metadata;

        var isRedis = BudgetOf(current) is not null && BudgetOf(next) is not null;
        // A missing amount is null, so a limit that is added or removed is no growth.
        var onlyGrows = changes.All(change => change.To > change.From && !RestartsOnResize(change.Container));
        var budgetFollowsLimit = !hasOtherBudget || ServerLimit(next) > ServerLimit(current);
        var keepsQosClass = IsGuaranteed(current) == IsGuaranteed(next);
        return isRedis && onlyGrows && budgetFollowsLimit && keepsQosClass
            ? TemplateChange.Growth
            : TemplateChange.Restart;
    }

    /// <summary>The memory budget in a template or a pod; null unless it is for a Redis server.</summary>
    public static string? BudgetOf(JsonNode? template) =>
        template.At("metadata", "annotations", TemplateAnnotation.BudgetKey)?.ToString();

    /// <summary>The containers of a template or a pod.</summary>
    public static IEnumerable<JsonObject> ContainersOf(JsonNode? template) =>
        ContainerLists.SelectMany(list => DeclaredPod.Items(template.At("spec", list)));

    /// <summary>An amount of a container or of its status, in bytes or cores; null if it has none.</summary>
    public static decimal? AmountOf(JsonNode? container, string side, string resource) =>
        TemplateEdits.AmountIn($"{container.At("resources", side, resource)}");

    private static IEnumerable<(JsonObject Container, decimal? From, decimal? To)> AmountChanges(
        JsonNode current, JsonNode next) =>
        from old in ContainersOf(current)
        join container in ContainersOf(next) on $"{old["name"]}" equals $"{container["name"]}"
        from side in Sides
        from resource in Resources
        where AmountOf(old, side, resource) != AmountOf(container, side, resource)
        select (container, AmountOf(old, side, resource), AmountOf(container, side, resource));

    /// <summary>A copy without what can change in place. An amount that can't be read stays in it.</summary>
    private static JsonNode FixedPart(JsonNode template)
    {
        var copy = template.DeepClone();
        foreach (var name in new[] { "labels", "annotations" })
        {
            var map = copy.At("metadata", name) as JsonObject ?? [];
            foreach (var (key, _) in map.Where(entry => !TemplateAnnotation.IsFixed(entry.Key)).ToList())
                map.Remove(key);
        }

        var amounts =
            from container in ContainersOf(copy)
            from side in Sides
            from resource in Resources
            where AmountOf(container, side, resource) is not null
            select (Map: container["resources"]![side]!, Key: resource);
        foreach (var (map, key) in amounts.ToList())
            map[key] = "";
        return copy;
    }

    private static decimal? ServerLimit(JsonNode template) =>
        AmountOf(DeclaredPod.ServerOf(template["spec"]), "limits", "memory");

    private static bool RestartsOnResize(JsonObject container) =>
        DeclaredPod.Items(container["resizePolicy"]).Any(policy => $"{policy["restartPolicy"]}" != "NotRequired");

    /// <summary>Whether the QoS class is Guaranteed. A missing request is the same as its limit.</summary>
    private static bool IsGuaranteed(JsonNode template) => ContainersOf(template).All(
        container => Resources.All(resource => AmountOf(container, "limits", resource) is { } limit
            && limit == (AmountOf(container, "requests", resource) ?? limit)));
}
