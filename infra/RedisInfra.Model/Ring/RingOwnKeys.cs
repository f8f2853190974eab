using System.Text;

namespace RedisInfra.Model.Ring;

/// <summary>Keys of RedisInfra at a ring's servers: moves don't copy, count or delete them as user data.</summary>
public static class RingOwnKeys
{
    private static readonly string[] s_names = ["redisinfra:ring", "redisinfra:ring-move", "redisinfra:master"];

    /// <summary>Their names. Only Sentinel sets from before there were agents have the last one.</summary>
    public static IReadOnlyList<string> Names => s_names;

    /// <summary>Whether a key is one of them.</summary>
    public static bool Contains(ReadOnlySpan<byte> key) =>
        key.StartsWith("redisinfra:"u8) && s_names.Contains(Encoding.ASCII.GetString(key));
}
