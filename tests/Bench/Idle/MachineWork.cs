using System.Diagnostics;
using System.Globalization;

namespace RedisInfra.Bench.Idle;

/// <summary>What this machine has done since it was started, or within some time.</summary>
/// <param name="Elapsed">The time that it had.</param>
/// <param name="Busy">Of all processors, in whatever process or in none.</param>
/// <param name="InPods">Of it in containers of pods, their probes included.</param>
/// <param name="Processes">How many processes and threads were started.</param>
internal readonly record struct MachineWork(TimeSpan Elapsed, TimeSpan Busy, TimeSpan InPods, long Processes)
{
    /// <summary>Of /proc/stat, on every machine that runs Linux.</summary>
    private const int TicksPerSecond = 100;

    /// <summary>The group of all pods of the lab: version 1 in nanoseconds, version 2 in microseconds.</summary>
    private static readonly (string File, double PerSecond)[] s_podTimes =
    [
        ("/sys/fs/cgroup/cpuacct/redisinfra-lab/cpuacct.usage", 1e9), ("/sys/fs/cgroup/redisinfra-lab/cpu.stat", 1e6),
    ];

    /// <summary>What is done from now on for so long.</summary>
    public static async Task<MachineWork> WatchAsync(TimeSpan time, CancellationToken cancellationToken)
    {
        var before = Read();
        await Task.Delay(time, cancellationToken);
        return Read() - before;
    }

    public static MachineWork operator -(MachineWork a, MachineWork b) =>
        new(a.Elapsed - b.Elapsed, a.Busy - b.Busy, a.InPods - b.InPods, a.Processes - b.Processes);

    /// <summary>
    /// Whatever isn't idle is busy: the kernel measures idle time, but only samples what processes take, and misses
    /// much of those that run shortly.
    /// </summary>
    internal static MachineWork Parse(TimeSpan elapsed, string stat, TimeSpan inPods)
    {
        var lines = stat.Split('\n').Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words.Length > 1).ToDictionary(words => words[0], words => words[1..]);
        var processors = lines.Keys.Count(name => name.StartsWith("cpu", StringComparison.Ordinal)) - 1;
        var idle = TimeSpan.FromSeconds((Number(lines["cpu"][3]) + Number(lines["cpu"][4])) / TicksPerSecond);
        return new MachineWork(elapsed, elapsed * processors - idle, inPods, (long)Number(lines["processes"][0]));
    }

    private static MachineWork Read()
    {
        var elapsed = TimeSpan.FromSeconds(Stopwatch.GetTimestamp() / (double)Stopwatch.Frequency);
        return Parse(elapsed, File.ReadAllText("/proc/stat"), PodTime());
    }

    private static TimeSpan PodTime()
    {
        var (file, perSecond) = s_podTimes.FirstOrDefault(time => File.Exists(time.File));
        return file is null
            ? TimeSpan.Zero
            : TimeSpan.FromSeconds(Number(File.ReadLines(file).First().Split(' ')[^1]) / perSecond);
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
