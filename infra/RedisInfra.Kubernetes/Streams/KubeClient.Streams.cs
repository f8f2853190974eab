using System.Globalization;
using System.Net;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    /// <summary>A connection to a port of a pod. Any number may be open at once. It has no half-close.</summary>
    /// <param name="namespace">The pod's namespace; null: the client's own.</param>
    /// <param name="cancellationToken">Ends the attempt to connect.</param>
    /// <exception cref="KubeException">The server refused: no such pod, not running, no permission.</exception>
    /// <exception cref="IOException">On reads: nothing listens on the port, or the connection was lost.</exception>
    public async Task<Stream> PortForwardAsync(
        string pod, int port, string? @namespace = null, CancellationToken cancellationToken = default)
    {
        var podNamespace = @namespace ?? Context.Namespace;
        var path = new KubeResource("v1", "Pod", "pods", true).Path(podNamespace, pod, "portforward")
            + Query(("ports", port.ToString(CultureInfo.InvariantCulture)));
        var (socket, status, error) = await ChannelSocket.TryOpenAsync(
            _http, new Uri(_server, path), cancellationToken);
        if (socket is null)
        {
            await ThrowRefusalAsync(path, status, error, cancellationToken);
            throw new KubeException(status, "NoUpgrade", $"pod {podNamespace}/{pod} port {port}: {error}");
        }

        return new PortForwardStream(socket, $"pod {podNamespace}/{pod} port {port}");
    }

    // A refused WebSocket handshake has no body, so repeat the request without an upgrade: it runs nothing, and is
    // refused with the reason. A "400" for this request only says that an upgrade was expected, which means that the
    // first refusal was about WebSockets.
    private async Task ThrowRefusalAsync(
        string path, HttpStatusCode status, string error, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await OpenAsync(HttpMethod.Get, path, null, isIdempotent: false, cancellationToken);
        }
        catch (KubeException exception)
            when (exception.Status == HttpStatusCode.BadRequest && IsAboutUpgrade(exception.Message))
        {
            return;
        }

        throw new KubeException(status, "NoUpgrade", error);
    }

    private static bool IsAboutUpgrade(string message) =>
        message.Contains("pgrade", StringComparison.Ordinal)
        || message.Contains("400 Bad Request", StringComparison.Ordinal);
}
