using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>Where a server is reached.</summary>
/// <param name="Host">The name of its pod, or its host.</param>
/// <param name="Port">Its port.</param>
/// <param name="IsPod">Whether it is reached by a tunnel to that pod.</param>
public sealed record ServerLocation(string Host, int Port, bool IsPod = false)
{
    /// <summary>Reads "host:port", "[address]:port" or "host"; null if it is none of them.</summary>
    public static ServerLocation? Parse(string text)
    {
        var isAddress = ServerAddress.TryParse(text, out var address)
            || ServerAddress.TryParse($"{text}:{PodLayout.ServerPort}", out address);
        return isAddress ? new(address.Host, address.Port) : null;
    }

    /// <summary>"host:port".</summary>
    public override string ToString() => new ServerAddress(Host, Port).ToString();
}
