using k8s;
using k8s.Models;

namespace RedisInfra.Kubernetes;

/// <summary>Reads that are derived from the requests of any client.</summary>
public static class KubeReads
{
    /// <summary>An object as a typed model; null only if it doesn't exist.</summary>
    /// <param name="namespace">Null for the client's own namespace. Cluster-wide kinds ignore it.</param>
    /// <exception cref="KubeException">The server refused, or the object can't be read.</exception>
    public static async Task<T?> GetAsync<T>(
        this IKubeClient client, string? @namespace, string name, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta>
    {
        var (apiVersion, kind) = KubeModels.TypeOf<T>();
        var json = await client.GetAsync(apiVersion, kind, @namespace, name, cancellationToken);
        return json?.As<T>();
    }

    /// <summary>The objects of a kind as typed models.</summary>
    /// <param name="namespace">Null for the client's own namespace, and "" for all namespaces.</param>
    /// <param name="labels">A label selector; null for all objects.</param>
    /// <exception cref="KubeException">The server refused, or one of the objects can't be read.</exception>
    public static async Task<IReadOnlyList<T>> ListAsync<T>(
        this IKubeClient client, string? @namespace, string? labels, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta>
    {
        var (apiVersion, kind) = KubeModels.TypeOf<T>();
        var list = await client.ListAsync(apiVersion, kind, @namespace, new KubeSelector(labels), cancellationToken);
        return [.. list.Items.Select(item => item.As<T>())];
    }

    /// <summary>Lists a kind whose RBAC permission is optional; null without that permission.</summary>
    public static async Task<IReadOnlyList<T>?> ListIfAllowedAsync<T>(
        this IKubeClient client, string? @namespace, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta>
    {
        try
        {
            return await client.ListAsync<T>(@namespace, labels: null, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return null;
        }
    }
}
