using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Changes;

/// <summary>Decides whether a master refuses writes for lack of memory, or soon will. Pure.</summary>
public static class FullMemory
{
    /// <summary>A full server falls a little below maxmemory whenever a client leaves.</summary>
    private const int FullPercent = 99, NearlyPercent = 90;

    /// <summary>An error, a warning, or null if there is room or the server can evict keys.</summary>
    /// <param name="name">The server in messages.</param>
    /// <param name="info">Its answer to INFO.</param>
    public static Diagnostic? Of(string name, InfoText info)
    {
        var (most, policy) = (info.Number("maxmemory"), info.Text("maxmemory_policy"));
        var used = info.Number("used_memory") - info.Number("mem_not_counted_for_evict");
        var evicts = policy.StartsWith("allkeys", StringComparison.Ordinal)
            || (policy.StartsWith("volatile", StringComparison.Ordinal) && info.ExpiringKeyCount > 0);
        if (most == 0 || evicts || info.Text("role") != "master" || used * 100 < most * NearlyPercent)
            return null;
        var what = $"it uses {Amounts.Bytes(used)} of {Amounts.Bytes(most)} (maxmemory)";
        const string Fix = "Declare more memory or more shards, or store less data";
        return used * 100 >= most * FullPercent
            ? new("RI6064", name, what, $"{policy} evicts none of its keys: it refuses writes", Fix)
            : new("RI6065", name, what, $"{policy} evicts none of its keys: it will soon refuse writes", Fix,
                Severity.Warning);
    }
}
