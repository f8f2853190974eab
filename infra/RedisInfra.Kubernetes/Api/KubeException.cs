using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>
/// A request that the API server refused, as its Status object describes it. Never contains values of Secrets.
/// </summary>
public sealed class KubeException : Exception
{
    internal KubeException(
        HttpStatusCode status, string reason, string message, IReadOnlyList<KubeCause>? causes = null,
        Exception? inner = null)
        : base(message, inner)
    {
        Status = status;
        Reason = reason;
        Causes = causes ?? [];
    }

    /// <summary>The HTTP status; 0 when no answer came.</summary>
    public HttpStatusCode Status { get; }

    /// <summary>The Status object's reason: NotFound, AlreadyExists, Conflict, Invalid, Forbidden, …</summary>
    public string Reason { get; }

    /// <summary>The causes of the refusal.</summary>
    public IReadOnlyList<KubeCause> Causes { get; }

    /// <summary>Whether the object doesn't exist.</summary>
    public bool IsNotFound => Status == HttpStatusCode.NotFound;

    /// <summary>Whether the API server was unreachable or overloaded, and so hasn't judged the request.</summary>
    public bool IsUnavailable => Status is 0 or HttpStatusCode.TooManyRequests or >= HttpStatusCode.BadGateway;

    /// <summary>Whether another manager owns a field that was applied.</summary>
    public bool IsFieldConflict => Causes.Any(cause => cause.Reason == "FieldManagerConflict");

    /// <summary>Whether the request was forbidden by RBAC or by a policy. An exceeded quota doesn't count.</summary>
    public bool IsForbidden =>
        Status == HttpStatusCode.Forbidden && Causes.Count == 0 && !Message.Contains("exceeded quota");

    /// <summary>
    /// Whether RBAC forbids the request for this user, as opposed to a policy that forbids it for everybody.
    /// </summary>
    public bool IsMissingPermission => IsForbidden && Message.Contains(" cannot ") && Message.Contains(" resource \"");

    /// <summary>Reads the body of a refusal. <paramref name="redact"/> removes secrets.</summary>
    internal static KubeException From(HttpStatusCode status, string body, string fallback, Func<string, string> redact)
    {
        JsonObject? answer = null;
        try
        {
            answer = JsonNode.Parse(body) as JsonObject;
        }
        catch (JsonException)
        {
            // A proxy or load balancer answered, not the API server.
        }

        if (answer is null || (string?)answer["kind"] != "Status")
        {
            var text = body.Trim();
            return new KubeException(status, status.ToString(), text.Length is 0 or > 400
                ? fallback : redact(text));
        }

        var causes = (answer["details"]?["causes"] as JsonArray ?? []).OfType<JsonObject>()
            .Select(cause => new KubeCause((string?)cause["field"], (string?)cause["reason"] ?? ""))
            .ToList();
        var message = (string?)answer["message"];
        return new KubeException(
            status, (string?)answer["reason"] ?? status.ToString(),
            string.IsNullOrEmpty(message) ? fallback : redact(message), causes);
    }
}

/// <summary>One cause of a refused request.</summary>
/// <param name="Field">The field it is about, for example <c>spec.replicas</c>; null when the server names
/// none.</param>
/// <param name="Reason">The server's code for it, for example <c>FieldValueInvalid</c>.</param>
public sealed record KubeCause(string? Field, string Reason);
