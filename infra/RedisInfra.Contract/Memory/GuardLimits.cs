using System.Globalization;

namespace RedisInfra.Contract.Memory;

/// <summary>
/// The amounts of memory at which the guard of a server acts, in bytes. They count the server together with the child
/// process that saves its data. docs/explanation/memory.md explains the guard.
/// </summary>
/// <param name="Limit">The memory limit of the server's container.</param>
/// <param name="MaxMemory">The declared maxmemory.</param>
public sealed record GuardLimits(long Limit, long MaxMemory)
{
    /// <summary>Redis refuses directives that it doesn't know, so this line of redis.conf is a comment.</summary>
    private const string ConfigPrefix = "# memory-guard ";

    private const int ThresholdPercent = 85;

    /// <summary>Writers are only slowed above this. It is at least halfway between maxmemory and the limit.</summary>
    public long Threshold => Math.Max(Limit / 100 * ThresholdPercent, (MaxMemory + Limit) / 2);

    /// <summary>A third of the room above the threshold. Less memory than this is not worth any action.</summary>
    public long Step => (Limit - Threshold) / 3;

    /// <summary>Above this, the server is defragmented.</summary>
    public long DefragmentAbove => Threshold - Step;

    /// <summary>Above this, the child process is stopped. The last step is the time for the guard to react.</summary>
    public long GiveUpAbove => Limit - Step;

    /// <summary>The line of redis.conf that switches the guard on.</summary>
    public string ConfigLine => string.Create(CultureInfo.InvariantCulture, $"{ConfigPrefix}{Limit} {MaxMemory}");

    /// <summary>The limits of a server with this redis.conf; null if the server has no guard.</summary>
    public static GuardLimits? In(string config)
    {
        var line = config.Split('\n').FirstOrDefault(line => line.StartsWith(ConfigPrefix, StringComparison.Ordinal));
        if (line?[ConfigPrefix.Length..].Split(' ') is not [var limit, var maxMemory])
            return null;
        return new(
            long.Parse(limit, CultureInfo.InvariantCulture), long.Parse(maxMemory, CultureInfo.InvariantCulture));
    }
}
