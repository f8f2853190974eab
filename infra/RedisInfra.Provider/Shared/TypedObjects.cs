using k8s;
using k8s.Models;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Shared;

/// <summary>Reads objects as typed models. <see cref="KubeModels"/> says when an object must stay JSON.</summary>
internal static class TypedObjects
{
    /// <summary>The object; null only if it doesn't exist.</summary>
    /// <exception cref="KubeException">The server refused, or the object can't be read.</exception>
    public static async Task<T?> GetAsync<T>(
        this IKubernetesObjects objects, string @namespace, string name, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta>
    {
        var (apiVersion, kind) = KubeModels.TypeOf<T>();
        var json = await objects.GetAsync(new KubeObjectRef(apiVersion, kind, @namespace, name, ""), cancellationToken);
        return json?.As<T>();
    }

    /// <param name="labels">A label selector; null for all objects of the namespace.</param>
    /// <exception cref="KubeException">The server refused, or one of the objects can't be read.</exception>
    public static async Task<IReadOnlyList<T>> ListAsync<T>(
        this IKubernetesObjects objects, string? labels, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta>
    {
        var (apiVersion, kind) = KubeModels.TypeOf<T>();
        var items = await objects.ListAsync(apiVersion, kind, labels, cancellationToken);
        return [.. items.Select(item => item.As<T>())];
    }
}
