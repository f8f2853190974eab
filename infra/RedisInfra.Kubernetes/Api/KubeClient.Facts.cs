using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    /// <summary>A container's log.</summary>
    /// <param name="container">The container; null: the pod's only one.</param>
    /// <param name="tailLines">The number of lines from the end; null: all.</param>
    /// <param name="previous">Whether to read the log of the container's previous run.</param>
    /// <param name="namespace">The pod's namespace; null: the client's own.</param>
    /// <exception cref="KubeException">The server refused, or there is no log yet.</exception>
    public async Task<string> LogsAsync(
        string pod, string? container = null, int? tailLines = null, bool previous = false, string? @namespace = null,
        CancellationToken cancellationToken = default)
    {
        var path = new KubeResource("v1", "Pod", "pods", true).Path(@namespace ?? Context.Namespace, pod, "log")
            + Query(
                ("container", container), ("tailLines", tailLines?.ToString(CultureInfo.InvariantCulture)),
                ("previous", previous ? "true" : null));
        using var response = await OpenAsync(HttpMethod.Get, path, null, isIdempotent: true, cancellationToken);
        return await WithDeadlineAsync(response.Content.ReadAsStringAsync, cancellationToken);
    }

    public async Task<bool> CanIAsync(AccessQuestion question, CancellationToken cancellationToken)
    {
        var attributes = new JsonObject
        {
            ["verb"] = question.Verb,
            ["group"] = question.Group,
            ["resource"] = question.Resource,
            ["namespace"] = question.Namespace ?? Context.Namespace,
            ["subresource"] = question.Subresource,
        };
        var review = await SendAsync(
            HttpMethod.Post, "apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
            new JsonObject
            {
                ["apiVersion"] = "authorization.k8s.io/v1",
                ["kind"] = "SelfSubjectAccessReview",
                ["spec"] = new JsonObject { ["resourceAttributes"] = attributes },
            },
            isIdempotent: true, cancellationToken);
        return (bool?)review["status"]?["allowed"] ?? false;
    }
}
