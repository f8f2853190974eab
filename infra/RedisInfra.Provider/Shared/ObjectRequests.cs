using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using RedisInfra.Contract.Storage;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Provider.Shared;

/// <summary>How the provider reads and writes objects of any kind.</summary>
internal static class ObjectRequests
{
    /// <summary>Whether the cluster serves the kind in this version.</summary>
    public static async Task<bool> IsServedAsync(
        this IKubeClient client, string apiVersion, string kind, CancellationToken cancellationToken) =>
        await client.FindResourceAsync(apiVersion, kind, cancellationToken) is not null;

    /// <summary>The object; null when it doesn't exist.</summary>
    public static Task<JsonObject?> GetAsync(
        this IKubeClient client, KubeObjectRef address, CancellationToken cancellationToken) =>
        client.GetAsync(address.ApiVersion, address.Kind, address.Namespace, address.Name, cancellationToken);

    /// <summary>The object without its content, which may be large; null when it doesn't exist.</summary>
    public static Task<JsonObject?> GetMetadataAsync(
        this IKubeClient client, KubeObjectRef address, CancellationToken cancellationToken) =>
        client.GetMetadataAsync(address.ApiVersion, address.Kind, address.Namespace, address.Name, cancellationToken);

    /// <param name="labels">A label selector; null for all objects of the client's namespace.</param>
    public static async Task<IReadOnlyList<JsonObject>> ListAsync(
        this IKubeClient client, string apiVersion, string kind, string? labels, CancellationToken cancellationToken) =>
        (await client.ListAsync(apiVersion, kind, null, new KubeSelector(labels), cancellationToken)).Items;

    /// <param name="labels">A label selector; null for all objects of the client's namespace.</param>
    public static Task<IReadOnlyList<T>> ListAsync<T>(
        this IKubeClient client, string? labels, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta> =>
        client.ListAsync<T>(null, labels, cancellationToken);

    /// <summary>
    /// Applies an object that the provider owns, with the labels of its deployment. Changes by hand are reverted.
    /// </summary>
    public static Task WriteAsync(
        this IKubeClient client, JsonObject manifest, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var marked = WrittenContent.On(DeploymentLabels.On(manifest, settings));
        return client.ApplyAsync(marked, new ApplyOptions { Force = true }, cancellationToken);
    }

    /// <summary>Sends a merge patch. An object that was deleted meanwhile needs no change.</summary>
    public static async Task PatchIfExistsAsync(
        this IKubeClient client, string kind, string? @namespace, string name, JsonObject patch, ApplyOptions? options,
        CancellationToken cancellationToken)
    {
        var apiVersion = Kinds.ApiVersionOf(kind);
        try
        {
            await client.PatchAsync(apiVersion, kind, @namespace, name, patch, options, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsNotFound)
        {
            // There is nothing left to change.
        }
    }

    /// <exception cref="KubeException">The API server would refuse the object.</exception>
    public static Task<JsonObject> DryRunAsync(
        this IKubeClient client, JsonObject manifest, CancellationToken cancellationToken) =>
        client.ApplyAsync(manifest, new ApplyOptions { DryRun = true }, cancellationToken);

    /// <summary>Deletes the object, if it exists.</summary>
    public static Task DeleteAsync(this IKubeClient client, KubeObjectRef address, CancellationToken cancellationToken)
    {
        // By default, a deleted Job leaves its pods running.
        var options = new DeleteOptions { PropagationPolicy = "Background" };
        return client.DeleteAsync(
            address.ApiVersion, address.Kind, address.Namespace, address.Name, options, cancellationToken);
    }

    /// <summary>A deployment, as the records in its data folders name it.</summary>
    public static async Task<FolderOwner> ReadOwnerAsync(
        this IKubeClient client, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var cluster = await client.IdentityAsync(cancellationToken);
        return new FolderOwner(cluster.Uid ?? "", settings.Namespace, settings.Deployment ?? "");
    }
}
