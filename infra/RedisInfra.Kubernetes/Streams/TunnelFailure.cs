using System.Net;
using k8s.Models;

namespace RedisInfra.Kubernetes;

/// <summary>Explains why a tunnel to a pod was refused. The refusal itself only has an HTTP status.</summary>
internal static class TunnelFailure
{
    public const string MissingPermission = "the RBAC permission to get and create pods/portforward is missing";

    /// <summary>Whether the API server has accepted the request, and has failed to pass it on to the pod.</summary>
    public static bool IsBehindApiServer(HttpStatusCode status) => status >= HttpStatusCode.InternalServerError;

    /// <param name="status">The status of the refused handshake; 0 if no answer came.</param>
    /// <param name="pod">The pod; null if it wasn't read.</param>
    /// <param name="error">The error of the WebSocket client.</param>
    public static string Describe(HttpStatusCode status, V1Pod? pod, string error)
    {
        if (status == HttpStatusCode.Forbidden)
            return MissingPermission;
        if (status == HttpStatusCode.NotFound)
            return "the pod's node doesn't know the pod, which is just starting or being deleted";
        if (status < HttpStatusCode.BadRequest)
            return $"no tunnel could be opened: {error}";

        var code = $"(HTTP {(int)status})";
        if (!IsBehindApiServer(status))
            return $"the API server, or a proxy in front of it, refuses to open a tunnel {code}";
        if (pod?.Spec?.NodeName is not { } node)
            return $"the API server can't reach the pod's node {code}";
        if (pod.Status?.Phase is { } phase and not "Running")
            return $"the pod doesn't run: it is {phase} on node {node} {code}";
        return $"the API server can't reach node {node}, on which the pod runs {code}";
    }
}
