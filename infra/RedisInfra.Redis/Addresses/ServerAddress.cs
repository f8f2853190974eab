using System.Globalization;

namespace RedisInfra.Redis.Addresses;

/// <summary>A host and a port, written as <c>10.0.0.7:6379</c> or <c>[2001:db8::7]:6379</c>.</summary>
/// <param name="Host">A name or an IP; an IPv6 address without its brackets.</param>
/// <param name="Port">1 to 65535.</param>
public readonly record struct ServerAddress(string Host, int Port)
{
    /// <summary>Reads "host:port". An IPv6 address needs brackets, otherwise its port would be ambiguous.</summary>
    public static bool TryParse(string text, out ServerAddress address)
    {
        address = default;
        var colon = text.LastIndexOf(':');
        if (colon < 0 || ParseHost(text[..colon]) is not { } host)
            return false;
        var portText = text.AsSpan(colon + 1);
        if (!ushort.TryParse(portText, NumberStyles.None, CultureInfo.InvariantCulture, out var port) || port == 0)
            return false;
        address = new ServerAddress(host, port);
        return true;
    }

    /// <summary>The text "host:port", with an IPv6 address in brackets.</summary>
    public override string ToString() => Host.Contains(':') ? $"[{Host}]:{Port}" : $"{Host}:{Port}";

    private static string? ParseHost(string text)
    {
        if (text is ['[', .. var inBrackets, ']'])
            return Uri.CheckHostName(inBrackets) == UriHostNameType.IPv6 ? inBrackets : null;
        return Uri.CheckHostName(text) is UriHostNameType.Dns or UriHostNameType.IPv4 ? text : null;
    }
}
