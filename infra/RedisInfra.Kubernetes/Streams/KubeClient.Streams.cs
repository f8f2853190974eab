using System.Globalization;
using System.Net;
using k8s.Models;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    public async Task<Stream> PortForwardAsync(
        string pod, int port, string? @namespace = null, CancellationToken cancellationToken = default)
    {
        var podNamespace = @namespace ?? Context.Namespace;
        var place = await Gate.EnterAsync(cancellationToken);
        try
        {
            return await Outages.OpenTunnelAsync(
                podNamespace, pod, attempt => OpenTunnelAsync(podNamespace, pod, port, place, attempt),
                cancellationToken);
        }
        catch
        {
            place?.Dispose();
            throw;
        }
    }

    private async Task<Stream> OpenTunnelAsync(
        string podNamespace, string pod, int port, RequestGate.Place? place, CancellationToken cancellationToken)
    {
        var path = new KubeResource("v1", "Pod", "pods", true).Path(podNamespace, pod, "portforward")
            + Query(("ports", port.ToString(CultureInfo.InvariantCulture)));
        var (socket, status, error) = await ChannelSocket.TryOpenAsync(
            _http, new Uri(_server, path), cancellationToken);
        var target = $"pod {podNamespace}/{pod} port {port}";
        if (socket is not null)
            return new PortForwardStream(socket, target, place);

        await ThrowRefusalAsync(path, cancellationToken);
        var found = TunnelFailure.IsBehindApiServer(status)
            ? await FindPodAsync(podNamespace, pod, cancellationToken) : null;
        throw new KubeException(status, "NoUpgrade", $"{target}: {TunnelFailure.Describe(status, found, error)}");
    }

    // A refused WebSocket handshake has no body, so repeat the request without an upgrade: it runs nothing, and is
    // refused with the reason. A "400" for this request only says that an upgrade was expected, which means that the
    // first refusal came later, usually on the way to the node.
    private async Task ThrowRefusalAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await OpenAsync(HttpMethod.Get, path, null, isIdempotent: false, cancellationToken);
        }
        catch (KubeException exception)
            when (exception.Status == HttpStatusCode.BadRequest && IsAboutUpgrade(exception.Message))
        {
            // The caller explains the first refusal.
        }
        catch (KubeException exception) when (exception.IsMissingPermission)
        {
            throw new KubeException(
                exception.Status, exception.Reason, $"{TunnelFailure.MissingPermission}: {exception.Message}");
        }
    }

    /// <summary>Null if the pod can't be read. It only adds detail to an error, which must not be replaced.</summary>
    private async Task<V1Pod?> FindPodAsync(string @namespace, string pod, CancellationToken cancellationToken)
    {
        try
        {
            return await this.GetAsync<V1Pod>(@namespace, pod, cancellationToken);
        }
        catch (KubeException)
        {
            return null;
        }
    }

    private static bool IsAboutUpgrade(string message) =>
        message.Contains("pgrade", StringComparison.Ordinal)
        || message.Contains("400 Bad Request", StringComparison.Ordinal);
}
