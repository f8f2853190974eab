using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Security;

/// <summary>Users and settings that somebody has changed in running servers.</summary>
internal sealed record ServerDrift(bool HasWork, IReadOnlyList<Diagnostic> Warnings)
{
    /// <summary>Reads the answers of pods. A difference that several pods have is reported once.</summary>
    public static ServerDrift From(IReadOnlyList<PodAnswer> answers)
    {
        var podsByChange = answers
            .SelectMany(answer => answer.Reply.Drift ?? [], (answer, change) => (answer.Pod, Change: change))
            .GroupBy(entry => entry.Change, entry => entry.Pod);
        var warnings = podsByChange.Select(pods => ManualChangeRules.Warning(pods.Key, Amounts.List(pods))).ToList();
        var mustRevert = warnings.Any(warning => warning.Is(SecurityErrors.ManualChange));
        return new(mustRevert || answers.Any(answer => !answer.IsDone), warnings);
    }
}
