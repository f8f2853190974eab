namespace RedisInfra.Redis.Ring;

/// <summary>
/// A server of a pool: <c>host:port:weight name</c>. Its name alone determines its keys; its address may change.
/// </summary>
/// <param name="Name">The text that is hashed: its name, or "host:port" if it has none.</param>
/// <param name="Host">A DNS name, an address, or the path of a socket, which begins with "/".</param>
/// <param name="Port">The port; 0 for a socket.</param>
/// <param name="Weight">The server's share of the keys in relation to others, from 1.</param>
public sealed record RingServer(string Name, string Host, int Port, int Weight)
{
    /// <summary>The port that is left out of the default name, for compatibility with libmemcached.</summary>
    public const int UnnamedPort = 11211;

    /// <summary>Whether the server is a Unix socket on the proxy's machine.</summary>
    public bool IsSocket => Host.StartsWith('/');

    /// <summary>The address: "host:port", or the path of a socket.</summary>
    public string Endpoint => IsSocket ? Host : $"{Host}:{Port}";

    /// <summary>The default name of a server without one. For a socket, nutcracker includes the colon.</summary>
    public static string NameOf(string host, int port)
    {
        if (host.StartsWith('/'))
            return $"{host}:";

        return port == UnnamedPort ? host : $"{host}:{port}";
    }

    /// <summary>The line in a file.</summary>
    public override string ToString()
    {
        var line = $"{Endpoint}:{Weight}";
        return Name == NameOf(Host, Port) ? line : $"{line} {Name}";
    }
}
