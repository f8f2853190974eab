using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Memory.Planning;

/// <summary>
/// Valkey 9 puts references to large values into replies instead of copies, and doesn't count these values against the
/// limits of clients. A subscriber that stops reading then fills the memory without any limit (seen with 9.1.0
/// and 9.1.2). The agent switches that off in the running server, because other versions refuse these directives.
/// </summary>
public static class CopyAvoidance
{
    /// <summary>CONFIG GET only shows these hidden settings if it is given their exact names.</summary>
    public static IReadOnlyList<string> SettingNames { get; } =
    [
        "min-string-size-avoid-copy-reply", "min-string-size-avoid-copy-reply-threaded",
        "min-io-threads-avoid-copy-reply",
    ];

    /// <summary>The values that switch copy avoidance off. Declared settings are left alone.</summary>
    /// <param name="supported">The <see cref="SettingNames"/> that the server knows.</param>
    /// <param name="config">The server's redis.conf.</param>
    public static Dictionary<string, string> SwitchOff(IEnumerable<string> supported, string config) =>
        supported.Except(ConfigText.Settings(config).Keys).ToDictionary(name => name, _ => "0");
}
