using System.Net;

namespace RedisInfra.Redis.Addresses;

/// <summary>IP addresses as strings, for code that must not reference the networking assemblies.</summary>
public static class IpText
{
    /// <summary>The IP in "ip:port", as Kubernetes writes it; null for others, such as the path of a socket.</summary>
    public static string? FromEndpoint(string text)
    {
        if (!IPEndPoint.TryParse(text, out var endpoint))
            return null;
        var address = endpoint.Address;
        return $"{(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address)}";
    }

    public static bool IsLoopback(string ip) => IPAddress.TryParse(ip, out var parsed) && IPAddress.IsLoopback(parsed);

    public static bool IsInNetwork(string ip, string cidr) =>
        IPAddress.TryParse(ip, out var parsed) && IPNetwork.TryParse(cidr, out var network) && network.Contains(parsed);
}
