using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using k8s;
using k8s.Models;

namespace RedisInfra.Kubernetes;

/// <summary>
/// Reads objects into the typed models of KubernetesClient. In these models, every missing field is null, lists and
/// maps included, and the compiler doesn't warn of that. An object that is sent back to the server must stay JSON,
/// because a model drops the fields of newer servers.
/// </summary>
public static class KubeModels
{
    // The library's own KubernetesJson takes twice as long to start.
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        PropertyNameCaseInsensitive = false,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Reads an object, or a part of an object.</summary>
    /// <exception cref="KubeException">A field doesn't fit the model. The message has no values.</exception>
    public static T As<T>(this JsonNode json) where T : class
    {
        try
        {
            return json.Deserialize<T>(s_options)!;
        }
        catch (Exception exception) when (IsMismatch(exception))
        {
            var field = exception is JsonException { Path: { } path } ? $" at {path}" : "";
            throw new KubeException(0, "Unreadable", $"an object can't be read as {typeof(T).Name}{field}");
        }
    }

    /// <summary>For code that treats all kinds alike, such as a wait. Never apply the result.</summary>
    public static JsonObject ToJson<T>(T model) where T : IKubernetesObject<V1ObjectMeta> =>
        JsonSerializer.SerializeToNode(model, s_options)!.AsObject();

    /// <summary>The group and version of a model, such as <c>apps/v1</c>, and its kind.</summary>
    public static (string ApiVersion, string Kind) TypeOf<T>() where T : IKubernetesObject<V1ObjectMeta>
    {
        var entity = typeof(T).GetCustomAttribute<KubernetesEntityAttribute>()!;
        var isCoreGroup = string.IsNullOrEmpty(entity.Group);
        return (isCoreGroup ? entity.ApiVersion : $"{entity.Group}/{entity.ApiVersion}", entity.Kind);
    }

    /// <summary>The metadata of an object of any kind.</summary>
    public static V1ObjectMeta Metadata(this JsonObject json) => json["metadata"]?.As<V1ObjectMeta>() ?? new();

    /// <summary>Whether the deletion of an object has been requested.</summary>
    public static bool IsTerminating(this IMetadata<V1ObjectMeta> model) => model.DeletionTimestamp() is not null;

    /// <summary>Whether an object has an owner with this UID.</summary>
    public static bool HasOwner(this IMetadata<V1ObjectMeta> model, string uid) =>
        (model.OwnerReferences() ?? []).Any(owner => owner.Uid == uid);

    /// <summary>The entry of a map of a model; null if the entry or the whole map is missing.</summary>
    public static T? Find<T>(this IDictionary<string, T>? map, string key) where T : class =>
        map is not null && map.TryGetValue(key, out var value) ? value : null;

    /// <summary>
    /// A copy of a model's map; empty if the map is null, which is how models represent an empty map.
    /// </summary>
    public static Dictionary<string, T> OrEmpty<T>(this IDictionary<string, T>? map) => map is null ? [] : new(map);

    // Quantities have their own parser, which throws exceptions other than JsonException.
    private static bool IsMismatch(Exception exception) => exception
        is JsonException or FormatException or ArgumentException or OverflowException or InvalidOperationException
        or NotSupportedException;
}
