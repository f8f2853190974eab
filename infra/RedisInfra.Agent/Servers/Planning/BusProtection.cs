using System.Text;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// Since Redis 8.12, a member of a cluster without TLS only starts if this protection is switched off (redis/redis,
/// pull request 15722). A server that doesn't know the directive refuses to start with it.
/// </summary>
internal static class BusProtection
{
    public const string Directive = "cluster-bus-port-protected-mode";

    private const int ChunkBytes = 64 * 1024;

    /// <summary>
    /// Whether a server's executable contains the directive's name as a C string. A server can't be asked before it has
    /// started, and the tag of its image needn't have a version.
    /// </summary>
    public static bool IsKnownTo(Stream executable)
    {
        var name = Encoding.ASCII.GetBytes($"{Directive}\0");
        var buffer = new byte[name.Length + ChunkBytes].AsSpan();
        while (executable.Read(buffer[name.Length..]) is > 0 and var count)
        {
            var window = buffer[..(name.Length + count)];
            if (window.IndexOf(name) >= 0)
                return true;

            // The name may begin in this chunk and end in the next.
            window[count..].CopyTo(buffer);
        }

        return false;
    }
}
