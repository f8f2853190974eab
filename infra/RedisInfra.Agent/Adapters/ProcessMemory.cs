using System.Globalization;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Adapters;

/// <summary>
/// Reads how much memory a server's container uses that the kernel can't reclaim. The page cache doesn't count, because
/// the kernel drops it before it kills a process.
/// </summary>
internal static class ProcessMemory
{
    private const string Groups = "root/sys/fs/cgroup";

    /// <summary>The fields of memory.stat, in the versions 1 and 2 of control groups. Each has only some.</summary>
    private static readonly string[] s_unreclaimable = ["rss", "anon", "shmem", "pagetables", "sock"];

    /// <summary>
    /// Reads the control group that the container mounts. Returns null if that group has no limit or a higher limit,
    /// because it may then be the group of the whole node.
    /// </summary>
    public static MeasuredMemory? OfGroup(int id, long limit)
    {
        var version1 = LinuxProcesses.Read(id, $"{Groups}/memory/memory.stat");
        var statistics = version1 != "" ? version1 : LinuxProcesses.Read(id, $"{Groups}/memory.stat");
        var groupLimit = version1 != ""
            ? Field(version1, "hierarchical_memory_limit")
            : Number(LinuxProcesses.Read(id, $"{Groups}/memory.max"));
        return groupLimit <= limit
            ? new(s_unreclaimable.Sum(name => Field(statistics, name) ?? 0), groupLimit.Value)
            : null;
    }

    /// <summary>
    /// Reads the share of one process in its anonymous pages; null if the process can't be read. The kernel walks all
    /// pages for this, so it is much slower than <see cref="OfGroup"/>.
    /// </summary>
    public static long? OfProcess(int id) => Field(LinuxProcesses.Read(id, "smaps_rollup"), "Pss_Anon:") * 1024;

    /// <summary>The number after a name that begins a line; null if there is no such line.</summary>
    private static long? Field(ReadOnlySpan<char> text, string name)
    {
        foreach (var line in text.EnumerateLines())
        {
            if (line.StartsWith(name) && line[name.Length..] is [' ', .. var value])
                return Number(value.TrimEnd("kB"));
        }

        return null;
    }

    private static long? Number(ReadOnlySpan<char> text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}
