using System.Globalization;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>All that a nutcracker.yml says about one of its pools, except for the password.</summary>
/// <param name="Pool">The pool.</param>
/// <param name="Values">The values that are written in the pool, by key, without its servers and its password.</param>
/// <param name="OtherPools">The other pools of the file.</param>
internal sealed record NutcrackerSettings(
    RingPool Pool, IReadOnlyDictionary<string, string> Values, IReadOnlyList<RingPool> OtherPools)
{
    /// <param name="text">The content of the file.</param>
    /// <param name="file">The name of the file, for messages.</param>
    /// <param name="name">The name of the pool; null if the file has only one.</param>
    /// <exception cref="DiagnosticException">The file is invalid, or doesn't have that pool.</exception>
    public static NutcrackerSettings Read(string text, string file, string? name)
    {
        var pools = NutcrackerFile.Read(text, file);
        var pool = NutcrackerFile.Choose(pools, name, file);
        var values = NutcrackerYaml.Read(text, file, findings: []).Single(entry => entry.Key == pool.Name).Entries
            .Where(entry => entry.Key is not ("servers" or "redis_auth"))
            .ToDictionary(entry => entry.Key, entry => entry.Text ?? "");
        return new(pool, values, [.. pools.Where(other => other.Name != pool.Name)]);
    }

    /// <summary>The value of a key with a number; null if the key isn't written.</summary>
    public int? Number(string key) =>
        Values.TryGetValue(key, out var text) ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    /// <summary>Whether a key is true. All such keys are false unless they are written.</summary>
    public bool IsOn(string key) => Values.GetValueOrDefault(key) == "true";
}
