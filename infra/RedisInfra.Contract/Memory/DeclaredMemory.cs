using System.Globalization;
using RedisInfra.Redis.Files;

namespace RedisInfra.Contract.Memory;

/// <summary>
/// What the budget of a server tells the agent. A budget is the lines of redis.conf that follow from the memory limit,
/// and a pod has it in an annotation. All amounts are bytes.
/// </summary>
/// <param name="Limit">The declared memory limit of the server's container.</param>
/// <param name="Guard">What the memory guard may do.</param>
/// <param name="SafeMaxMemory">A maxmemory up to this leaves room for the worst case, and needs no guard.</param>
public sealed record DeclaredMemory(long Limit, GuardMode Guard, long SafeMaxMemory)
{
    /// <summary>Redis refuses directives that it doesn't know, so this line is a comment.</summary>
    private const string Prefix = "# memory-limit ";

    public string ConfigLine => string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Limit} {Guard} {SafeMaxMemory}");

    /// <summary>Reads <see cref="ConfigLine"/>; null if the budget has no such line.</summary>
    public static DeclaredMemory? In(string budget) =>
        Comments.After(Prefix, budget)?.Split(' ') is [var limit, var guard, var safe]
            ? new(Comments.Number(limit), Enum.Parse<GuardMode>(guard), Comments.Number(safe))
            : null;

    /// <summary>Whether something has given the container less memory. The kernel rounds limits down.</summary>
    public bool IsLoweredTo(long actualLimit) => actualLimit < Limit - (1 << 20);
}

/// <summary>What the memory guard of a server may do.</summary>
public enum GuardMode
{
    /// <summary>The server has no guard.</summary>
    Off,

    /// <summary>The guard defragments the server and gives saves up, but never slows a client.</summary>
    WithoutPauses,

    /// <summary>The guard also slows writers.</summary>
    On,
}

/// <summary>
/// The settings that a declared maxMemoryPercent changes. They are mounted beside the live settings, and override the
/// pod's budget, so another percentage restarts no pod.
/// </summary>
/// <param name="Limit">The memory limit that they are made for. While it changes, old pods have another limit.</param>
/// <param name="Lines">Lines of redis.conf, including maxmemory.</param>
public sealed record MemoryShare(long Limit, string Lines)
{
    /// <summary>A comment, because only the agent knows whether the lines apply to its server.</summary>
    private const string Prefix = "# memory-share ";

    public string SettingsLine =>
        string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Limit};{Lines.TrimEnd().Replace('\n', ';')}");

    /// <summary>The lines that a server should have; "" if its budget applies unchanged.</summary>
    /// <param name="budget">The server's budget.</param>
    /// <param name="settings">The mounted live settings.</param>
    /// <param name="current">
    /// The lines that the server has had in this pod; null in a new pod. A lower maxmemory could evict keys, so it
    /// never replaces them.
    /// </param>
    public static string Choose(string budget, string settings, string? current)
    {
        var parts = Comments.After(Prefix, settings)?.Split(';');
        var isForOtherLimit = parts is not null && Comments.Number(parts[0]) != DeclaredMemory.In(budget)?.Limit;
        var mounted = parts is null ? "" : string.Join('\n', parts[1..]);
        if (isForOtherLimit || mounted == current)
            return current ?? "";
        return current is not null && MaxMemoryOf(budget, mounted) < MaxMemoryOf(budget, current) ? current : mounted;
    }

    /// <summary>The same lines with a fixed maxmemory, in bytes.</summary>
    public static string WithMaxMemory(string? lines, long maxMemory) =>
        string.Create(CultureInfo.InvariantCulture, $"{lines}\nmaxmemory {maxMemory}");

    /// <summary>The maxmemory of a server with this budget and these lines, in bytes; 0 for none.</summary>
    public static long MaxMemoryOf(string budget, string lines) =>
        ConfigText.AmountOf(ConfigText.Settings($"{budget}\n{lines}").GetValueOrDefault("maxmemory", "")) ?? 0;
}

file static class Comments
{
    public static string? After(string prefix, string text) =>
        text.Split('\n').FirstOrDefault(line => line.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];

    public static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
