using System.Text;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Keys that earlier versions of RedisInfra have left at servers. They don't count as data.</summary>
public static class RingOwnKeys
{
    private static readonly string[] s_names = ["redisinfra:ring", "redisinfra:ring-move", "redisinfra:master"];

    /// <summary>Their names.</summary>
    public static IReadOnlyList<string> Names => s_names;

    /// <summary>Whether a key is one of them.</summary>
    public static bool Contains(ReadOnlySpan<byte> key) =>
        key.StartsWith("redisinfra:"u8) && s_names.Contains(Encoding.ASCII.GetString(key));
}
