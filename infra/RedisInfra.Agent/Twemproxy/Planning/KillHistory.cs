using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>The processes of a proxy that have ended although the agent didn't end them.</summary>
/// <param name="Total">Their number since the pod has started.</param>
/// <param name="Times">When the most recent processes have ended.</param>
/// <param name="Last">How the last process has ended, as a clause; null if none has.</param>
/// <param name="OomKills">The last known value of <see cref="ProcessEnd.OomKills"/>.</param>
public sealed record KillHistory(long Total, IReadOnlyList<DateTimeOffset> Times, string? Last, long OomKills)
    : IDocument
{
    private const int Sigkill = 9;

    /// <summary>The history of a new pod.</summary>
    public static KillHistory Empty { get; } = new(0, [], null, 0);

    /// <summary>Adds a process.</summary>
    /// <param name="end">How it has ended; null if that isn't known.</param>
    /// <param name="isContainerUp">Whether its container still runs.</param>
    /// <param name="now">The current time.</param>
    public KillHistory Add(ProcessEnd? end, bool isContainerUp, DateTimeOffset now)
    {
        // The next container has a new cgroup, which counts from 0.
        var oomKills = isContainerUp ? end?.OomKills ?? OomKills : 0;
        return new(Total + 1, [.. Recent(now), now], Describe(end, isContainerUp), oomKills);
    }

    /// <summary>The times within <see cref="HealthReport.KillWindow"/>.</summary>
    public IReadOnlyList<DateTimeOffset> Recent(DateTimeOffset now) =>
        [.. Times.Where(time => now - time <= HealthReport.KillWindow)];

    private string Describe(ProcessEnd? end, bool isContainerUp)
    {
        if (end is null)
            return isContainerUp ? "has ended" : "has ended with its container";
        if (end.Signal == Sigkill && end.OomKills > OomKills)
            return "was killed for lack of memory";
        return end.Signal == 0 ? $"has ended with exit code {end.ExitCode}" : $"was killed by signal {end.Signal}";
    }
}

/// <summary>How a process has ended.</summary>
/// <param name="Signal">The signal that has killed it; 0 if it has ended by itself.</param>
/// <param name="ExitCode">Its exit code, if it has ended by itself.</param>
/// <param name="OomKills">
/// How many processes of its container the kernel has killed for lack of memory; null if that can't be read.
/// </param>
public sealed record ProcessEnd(int Signal, int ExitCode, long? OomKills);
