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

    public async Task<JsonObject?> GetAsync(
        string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        return await TryGetPathAsync(resource.Path(ResolveNamespace(@namespace), name), cancellationToken);
    }

    public async Task<JsonObject?> GetMetadataAsync(
        string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        var path = resource.Path(ResolveNamespace(@namespace), name);
        return await TryGetPathAsync(path, cancellationToken, AcceptMetadata);
    }

    public async Task<KubeList> ListAsync(
        string apiVersion, string kind, string? @namespace, KubeSelector? selector, CancellationToken cancellationToken)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        return await ListAsync(resource, ResolveNamespace(@namespace), selector, PageSize, cancellationToken);
    }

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

    public async Task<JsonObject> PatchAsync(
        string apiVersion, string kind, string? @namespace, string name, JsonObject patch, ApplyOptions? options,
        CancellationToken cancellationToken)
    {
        options ??= new ApplyOptions();
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        var query = Query(("fieldManager", options.FieldManager), ("dryRun", options.DryRun ? "All" : null));
        var path = resource.Path(ResolveNamespace(@namespace), name);
        if (options.Subresource is { } subresource)
            path += $"/{subresource}";
        return await SendAsync(
            HttpMethod.Patch, path + query, patch, isIdempotent: true, cancellationToken,
            "application/merge-patch+json", options.Warned);
    }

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
        catch (KubeException exception) when (exception.IsNotFound || IsReplaced(exception))
        {
            return false;
        }

        bool IsReplaced(KubeException exception) =>
            exception.Status == HttpStatusCode.Conflict && options is { Uid: not null, ResourceVersion: null };
    }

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
