using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Findings;

/// <summary>Judges the memory limit of a server, and what its memory guard reports.</summary>
internal static class MemoryGuardFindings
{
    /// <summary>The second attempt is the usual way in which the guard finishes a save under heavy writes.</summary>
    private const int UsualFailedAttempts = 1;

    public static IEnumerable<Finding> Check(string pod, HealthReport health)
    {
        if (health.LoweredLimit is var (declared, actual))
        {
            yield return Finding.About(
                pod, HealthLevel.AtRisk, HealthErrors.MemoryGuardInsufficient,
                $"The server's memory limit is {Amounts.Bytes(actual)}, but maxmemory is sized for the declared "
                    + $"{Amounts.Bytes(declared)}.",
                "Exempt these pods from the webhook or autoscaler that has lowered the limit, and restart them. Or "
                    + "declare the lower limit, so that up checks whether the data fits.");
        }

        if (health.MemoryGuard is not { } guard)
            yield break;

        foreach (var problem in Problems(guard))
            yield return Finding.About(pod, HealthLevel.AtRisk, HealthErrors.MemoryGuardInsufficient, problem);

        // This is only a note, because the guard has worked as it should.
        if (Actions(guard).ToList() is [.. var others, var last])
        {
            var actions = others is [] ? last : $"{Amounts.List(others)} and {last}";
            var text = $"Within the last hour, the memory guard has {actions}.";
            yield return Finding.About(pod, HealthLevel.Ok, HealthErrors.MemoryGuardActed, text);
        }
    }

    private static IEnumerable<string> Problems(GuardReport guard)
    {
        if (guard.Failure is { } failure)
            yield return $"The memory guard doesn't work, because {failure.TrimEnd('.')}.";
        if (guard.LacksDefragmentation)
            yield return "The memory is fragmented and close to its limit, and this server can't defragment it.";
        if (guard.FailedAttempts > UsualFailedAttempts)
            yield return $"The memory guard has given up a save {guard.FailedAttempts} times in a row.";
    }

    private static IEnumerable<string> Actions(GuardReport guard)
    {
        if (guard.SlowedMs > 0)
            yield return $"slowed writers for {Amounts.Time(TimeSpan.FromMilliseconds(guard.SlowedMs))}";
        if (guard.SavesGivenUp > 0)
            yield return $"given up {Amounts.Count(guard.SavesGivenUp, "save")}";
        if (guard.Defragmentations > 0)
            yield return $"defragmented the server {Amounts.Count(guard.Defragmentations, "time")}";
    }
}
