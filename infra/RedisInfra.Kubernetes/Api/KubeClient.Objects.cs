using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    private const int PageSize = 500;

    /// <summary>
    /// Asks for the metadata of an object, or else for the whole object. See
    /// https://kubernetes.io/docs/reference/using-api/api-concepts/#metadata-only-fetches.
    /// </summary>
    private const string AcceptMetadata =
        "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1, application/json";

    /// <summary>An object; null when it doesn't exist.</summary>
    /// <param name="apiVersion">Group and version, for example <c>apps/v1</c>.</param>
    /// <param name="namespace">Its namespace; null: the client's own (ignored for cluster-wide kinds).</param>
    /// <exception cref="KubeException">The server refused.</exception>
    public async Task<JsonObject?> GetAsync(
        string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        return await TryGetPathAsync(resource.Path(ResolveNamespace(@namespace), name), cancellationToken);
    }

    /// <summary>
    /// An object with only its field <c>metadata</c>; null when it doesn't exist. This needs the same RBAC permission
    /// as reading the whole object.
    /// </summary>
    /// <exception cref="KubeException">The server refused.</exception>
    public async Task<JsonObject?> GetMetadataAsync(
        string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        var path = resource.Path(ResolveNamespace(@namespace), name);
        try
        {
            return await SendAsync(
                HttpMethod.Get, path, null, isIdempotent: true, cancellationToken, accept: AcceptMetadata);
        }
        catch (KubeException exception) when (exception.IsNotFound)
        {
            return null;
        }
    }

    /// <summary>The selected objects of a kind, read page by page.</summary>
    /// <param name="apiVersion">Group and version.</param>
    /// <param name="namespace">Their namespace; null: the client's own; "": all.</param>
    /// <param name="selector">Selects the objects; null: all.</param>
    /// <exception cref="KubeException">The server refused.</exception>
    public async Task<KubeList> ListAsync(
        string apiVersion, string kind, string? @namespace, KubeSelector? selector, CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        return await ListAsync(resource, ResolveNamespace(@namespace), selector, PageSize, cancellationToken);
    }

    /// <summary>
    /// Creates an object, or changes it to <paramref name="desired"/>, by server-side apply: in its own namespace or
    /// the client's.
    /// </summary>
    /// <returns>The object after the change.</returns>
    /// <exception cref="KubeException">The server refused, for example because others own a field.</exception>
    public async Task<JsonObject> ApplyAsync(
        JsonObject desired, ApplyOptions? options, CancellationToken cancellationToken)
    {
        options ??= new ApplyOptions();
        var resource = await ResolveAsync(desired.ApiVersion(), desired.Kind(), cancellationToken);
        var query = Query(
            ("fieldManager", options.FieldManager), ("force", options.Force ? "true" : null),
            ("dryRun", options.DryRun ? "All" : null));
        var path = resource.Path(ResolveNamespace(desired.Namespace()), desired.Name());
        return await SendAsync(
            HttpMethod.Patch, path + query, WithoutManagedFields(desired),
            isIdempotent: true, cancellationToken, "application/apply-patch+yaml", options.Warned); // JSON is YAML
    }

    /// <summary>Changes the parts of an object that <paramref name="patch"/> names (a merge patch).</summary>
    /// <returns>The object after the change.</returns>
    /// <exception cref="KubeException">The server refused.</exception>
    public async Task<JsonObject> PatchAsync(
        string apiVersion, string kind, string? @namespace, string name, JsonObject patch, ApplyOptions? options,
        CancellationToken cancellationToken)
    {
        options ??= new ApplyOptions();
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        var query = Query(("fieldManager", options.FieldManager), ("dryRun", options.DryRun ? "All" : null));
        return await SendAsync(
            HttpMethod.Patch, resource.Path(ResolveNamespace(@namespace), name) + query, patch, isIdempotent: true,
            cancellationToken, "application/merge-patch+json", options.Warned);
    }

    /// <summary>Requests an object's deletion; finalizers and graceful stops continue afterwards.</summary>
    /// <returns>False when it didn't exist.</returns>
    /// <exception cref="KubeException">The server refused, or a precondition doesn't hold (Conflict).</exception>
    public async Task<bool> DeleteAsync(
        string apiVersion, string kind, string? @namespace, string name, DeleteOptions? options,
        CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        try
        {
            var path = resource.Path(ResolveNamespace(@namespace), name);
            var body = DeleteBody(options ?? new DeleteOptions());
            await SendAsync(HttpMethod.Delete, path, body, isIdempotent: true, cancellationToken);
            return true;
        }
        catch (KubeException exception) when (exception.IsNotFound)
        {
            return false;
        }
    }

    /// <summary>Deletes a pod of the client's namespace, if its PodDisruptionBudget allows that now.</summary>
    /// <returns>False when the budget doesn't, or when the pod is gone.</returns>
    /// <exception cref="KubeException">The server refused for another reason.</exception>
    public async Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken)
    {
        var eviction = new JsonObject
        {
            ["apiVersion"] = "policy/v1",
            ["kind"] = "Eviction",
            ["metadata"] = new JsonObject { ["name"] = pod },
            ["deleteOptions"] = DeleteBody(new DeleteOptions { Uid = uid }),
        };
        var path = new KubeResource("v1", "Pod", "pods", true).Path(Context.Namespace, pod, "eviction");
        try
        {
            await SendAsync(HttpMethod.Post, path, eviction, isIdempotent: false, cancellationToken);
            return true;
        }
        catch (KubeException exception) when (
            exception.Status is HttpStatusCode.TooManyRequests or HttpStatusCode.NotFound or HttpStatusCode.Conflict)
        {
            return false;
        }
    }

    // An object that was read has managedFields, and the server refuses to apply these.
    private static JsonObject WithoutManagedFields(JsonObject desired)
    {
        if (desired["metadata"]?["managedFields"] is null)
            return desired;

        var copy = desired.DeepClone().AsObject();
        copy["metadata"]!.AsObject().Remove("managedFields");
        return copy;
    }

    /// <summary>The namespace to use: the client's own for null, all for "".</summary>
    private string? ResolveNamespace(string? @namespace) => @namespace switch
    {
        null => Context.Namespace,
        "" => null,
        _ => @namespace,
    };

    private async Task<KubeList> ListAsync(
        KubeResource resource, string? @namespace, KubeSelector? selector, int pageSize,
        CancellationToken cancellationToken)
    {
        var items = new List<JsonObject>();
        string? next = null;
        while (true)
        {
            var query = Query([
                .. (selector ?? new KubeSelector()).Query,
                ("limit", pageSize == 0 ? null : pageSize.ToString(CultureInfo.InvariantCulture)), ("continue", next)]);
            JsonObject page;
            try
            {
                page = await SendAsync(
                    HttpMethod.Get, resource.Path(@namespace) + query, null, isIdempotent: true, cancellationToken);
            }
            catch (KubeException exception) when (exception.Status == HttpStatusCode.Gone && next is not null)
            {
                // The snapshot behind the pages has expired: read the whole list at once.
                return await ListAsync(resource, @namespace, selector, 0, cancellationToken);
            }

            foreach (var item in (page["items"] as JsonArray ?? []).OfType<JsonObject>())
            {
                item["apiVersion"] ??= resource.ApiVersion;
                item["kind"] ??= resource.Kind;
                items.Add(item);
            }

            next = (string?)page["metadata"]?["continue"];
            if (string.IsNullOrEmpty(next))
                return new KubeList(items, (string?)page["metadata"]?["resourceVersion"] ?? "");
        }
    }

    private static JsonObject DeleteBody(DeleteOptions options)
    {
        var body = new JsonObject { ["apiVersion"] = "v1", ["kind"] = "DeleteOptions" };
        if (options.PropagationPolicy is not null)
            body["propagationPolicy"] = options.PropagationPolicy;

        if (options.GracePeriodSeconds is not null)
            body["gracePeriodSeconds"] = options.GracePeriodSeconds;

        if (options.DryRun)
            body["dryRun"] = new JsonArray("All");

        if (options.Uid is not null || options.ResourceVersion is not null)
        {
            var conditions = new JsonObject();
            if (options.Uid is not null)
                conditions["uid"] = options.Uid;

            if (options.ResourceVersion is not null)
                conditions["resourceVersion"] = options.ResourceVersion;

            body["preconditions"] = conditions;
        }

        return body;
    }
}
