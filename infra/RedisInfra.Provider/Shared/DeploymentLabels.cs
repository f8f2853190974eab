using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Pods;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The labels of all objects that the provider creates for a deployment. They also name the deployment's namespace,
/// because monitoring objects may be in a different namespace.
/// </summary>
internal static class DeploymentLabels
{
    public const string Name = "redisinfra.io/deployment";

    private const string Namespace = "redisinfra.io/deployment-namespace";

    public static string Selector(KubernetesSettings settings) =>
        $"{Name}={settings.Deployment},{Namespace}={settings.Namespace}";

    /// <summary>The labels that the objects of the Kubernetes provider have, too.</summary>
    public static JsonObject Common(KubernetesSettings settings) => new()
    {
        [CommonLabels.Instance] = settings.Deployment,
        [CommonLabels.ManagedBy] = CommonLabels.Manager,
    };

    /// <summary>Selects the objects that have the <see cref="Common"/> labels.</summary>
    public static string CommonSelector(KubernetesSettings settings) =>
        string.Join(',', Common(settings).Select(label => $"{label.Key}={label.Value}"));

    /// <summary>Whether an object has the <see cref="Common"/> labels.</summary>
    public static bool IsOf(JsonObject found, KubernetesSettings settings) =>
        Common(settings).All(label => JsonNode.DeepEquals(label.Value, found["metadata"]?["labels"]?[label.Key]));

    /// <summary>The object with the labels. A namespace gets none, because deployments share it.</summary>
    public static JsonObject On(JsonObject value, KubernetesSettings settings)
    {
        if (settings.Deployment is null || value.Kind() == "Namespace")
            return value;
        var labelled = value.DeepClone().AsObject();
        var labels = labelled["metadata"]!["labels"] ??= new JsonObject();
        foreach (var (key, text) in settings.Labels)
            labels[key] ??= text;
        labels[Name] = settings.Deployment;
        labels[Namespace] = settings.Namespace;
        return labelled;
    }
}
