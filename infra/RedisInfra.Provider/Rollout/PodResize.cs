using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Provider.Rollout;

/// <summary>What decides, besides their templates, whether pods can grow in place.</summary>
/// <param name="IsPermitted">Whether the user may patch pods/resize.</param>
/// <param name="Now">The time of the observation, on the clock of the Kubernetes cluster.</param>
internal sealed record ResizeSupport(bool IsPermitted, DateTimeOffset Now)
{
    public static Task<bool> IsPermittedAsync(IKubeClient client, CancellationToken cancellationToken) =>
        client.CanIAsync(new("patch", "pods", Subresource: PodResize.Subresource), cancellationToken);

    /// <summary>Only a kubelet that can resize containers reports their resources.</summary>
    public static bool IsResizable(V1Pod pod) =>
        pod.Status?.ContainerStatuses?.Any(status => status.Resources is not null) is true;

    /// <summary>Why a pod has to restart for more memory or CPU; null if it can grow in place.</summary>
    public string? ObstacleFor(V1Pod pod)
    {
        if (!PodDiagnosis.IsReady(pod) || PodDiagnosis.IsCrashing(pod, Now))
            return "a pod crashes or isn't ready";
        if (!IsResizable(pod))
            return "growing in place needs Kubernetes 1.33";
        return IsPermitted ? null : "the RBAC permission to patch pods/resize is missing";
    }
}

/// <summary>
/// A running pod, and the template to which it grows. Only the status of a container says what it really has: its spec
/// is a request. See https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/. Pure.
/// </summary>
internal sealed record PodResize(V1Pod Pod, JsonNode Template)
{
    public const string Subresource = "resize";

    private readonly JsonObject _pod = KubeModels.ToJson(Pod);

    /// <summary>Whether each running container has at least the amounts of the template.</summary>
    public bool IsGranted => !Amounts.Any(amount => amount.Lacks);

    /// <summary>What the kubelet says if it has no room for the request; null if it hasn't refused it.</summary>
    public string? Refusal => Pod.Status?.Conditions?
        .FirstOrDefault(condition => condition is { Type: "PodResizePending", Status: "True" })?.Message;

    /// <summary>The patch that asks for what the pod lacks. It never lowers what a container has.</summary>
    public JsonObject Request => PatchWith(amount => amount.Lacks ? amount.Wanted : amount.Actual);

    /// <summary>The patch that asks for what the containers have.</summary>
    public JsonObject Withdrawal => PatchWith(amount => amount.Actual);

    /// <summary>Init containers that have ended need nothing, and can't be resized.</summary>
    private IEnumerable<Amount> Amounts =>
        from container in InPlaceRules.ContainersOf(Template)
        join status in Statuses on $"{container["name"]}" equals $"{status["name"]}"
        where status["state"]?["terminated"]?["exitCode"]?.ToString() != "0"
        from side in InPlaceRules.Sides
        from resource in InPlaceRules.Resources
        where InPlaceRules.AmountOf(container, side, resource) is not null
        select new Amount(container, status, side, resource);

    private IEnumerable<JsonObject> Statuses => DeclaredPod.Items(_pod["status"]?["initContainerStatuses"])
        .Concat(DeclaredPod.Items(_pod["status"]?["containerStatuses"]));

    /// <summary>A merge patch replaces whole lists. The API server only takes their resources.</summary>
    private JsonObject PatchWith(Func<Amount, JsonNode?> choose)
    {
        var spec = new JsonObject();
        foreach (var list in InPlaceRules.ContainerLists)
            spec[list] = _pod["spec"]![list]?.DeepClone();
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["uid"] = Pod.Uid() }, ["spec"] = spec };
        var containers = InPlaceRules.ContainersOf(patch).ToDictionary(container => $"{container["name"]}");
        foreach (var amount in Amounts)
        {
            var amounts = containers[$"{amount.Container["name"]}"]["resources"]?[amount.Side];
            if (amounts?[amount.Resource] is not null && choose(amount) is { } quantity)
                amounts[amount.Resource] = quantity.DeepClone();
        }

        return patch;
    }

    private sealed record Amount(JsonObject Container, JsonObject Status, string Side, string Resource)
    {
        public JsonNode? Wanted => Container["resources"]![Side]![Resource];

        public JsonNode? Actual => Status["resources"]?[Side]?[Resource];

        /// <summary>A container that reports nothing isn't known to have anything.</summary>
        public bool Lacks => Status["resources"] is null
            || InPlaceRules.AmountOf(Status, Side, Resource) < InPlaceRules.AmountOf(Container, Side, Resource);
    }
}
