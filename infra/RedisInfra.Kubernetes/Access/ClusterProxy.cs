using System.Net;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>
/// The proxy to an API server, as kubectl finds it: the cluster's <c>proxy-url</c>, else HTTPS_PROXY and NO_PROXY. The
/// default proxy of .NET isn't enough: it doesn't support networks and parent domains in NO_PROXY, and it uses the
/// proxy even for localhost.
/// </summary>
internal sealed class ClusterProxy(string? noProxy) : IWebProxy
{
    public ICredentials? Credentials
    {
        get => HttpClient.DefaultProxy.Credentials;
        set => throw new NotSupportedException();
    }

    public static IWebProxy Create(JsonObject cluster)
    {
        if (cluster.Text("proxy-url") is not { } url)
        {
            return new ClusterProxy(
                Environment.GetEnvironmentVariable("NO_PROXY") ?? Environment.GetEnvironmentVariable("no_proxy"));
        }

        var proxy = new WebProxy(new Uri(url));
        if (proxy.Address!.UserInfo.Split(':', 2) is [{ Length: > 0 } name, .. var password])
        {
            proxy.Credentials = new NetworkCredential(
                Uri.UnescapeDataString(name), Uri.UnescapeDataString(string.Concat(password)));
        }

        return proxy;
    }

    public Uri? GetProxy(Uri destination) => HttpClient.DefaultProxy.GetProxy(destination);

    public bool IsBypassed(Uri host)
    {
        if (host.IsLoopback || HttpClient.DefaultProxy.IsBypassed(host))
            return true;
        var entries = (noProxy ?? "")
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return entries.Any(entry => Covers(entry, host.IdnHost));
    }

    private static bool Covers(string entry, string host)
    {
        if (entry == "*")
            return true;
        if (IPAddress.TryParse(host, out var address))
            return IPNetwork.TryParse(entry, out var network) && network.Contains(address);
        return $".{host}".EndsWith($".{entry.TrimStart('.')}", StringComparison.OrdinalIgnoreCase);
    }
}
