using System.Globalization;
using RedisInfra.Model.Agents;

namespace RedisInfra.Model.Takeover;

/// <summary>Where a server is reached.</summary>
/// <param name="Host">The name of its pod, or its host.</param>
/// <param name="Port">Its port.</param>
/// <param name="IsPod">Whether it is reached by a tunnel to that pod.</param>
public sealed record ServerPlace(string Host, int Port, bool IsPod = false)
{
    /// <summary>Reads "host:port", "[address]:port" or "host"; null if it is none of them.</summary>
    public static ServerPlace? Parse(string text)
    {
        var colon = text.LastIndexOf(':');
        if (colon < 0)
            return text.Length > 0 ? new(text, PodLayout.ServerPort) : null;
        return colon > 0 && !text.Contains('/') && !text.Contains('@')
            && ushort.TryParse(text.AsSpan(colon + 1), CultureInfo.InvariantCulture, out var port)
            ? new(text[..colon].Trim('[', ']'), port) : null;
    }

    /// <summary>"host:port".</summary>
    public override string ToString() => $"{Host}:{Port}";
}
