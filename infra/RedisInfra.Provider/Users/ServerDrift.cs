using RedisInfra.Model.Agents;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Users;

/// <summary>Users and settings that somebody has changed in running servers.</summary>
internal static class ServerDrift
{
    private const string SetBack = "RI4644";

    /// <summary>Reads the answers of pods. A difference that several pods have is reported once.</summary>
    public static Drift Of(IReadOnlyList<PodAnswer> answers)
    {
        Diagnostic[] found =
        [
            .. from answer in answers
               from change in answer.Reply.Drift ?? []
               group answer.Pod by change into pods
               select Warning(Amounts.List(pods), pods.Key),
        ];
        var unseen = Unseen(answers).ToList();
        return new Drift(unseen.Count > 0 || found.Any(one => one.Code == SetBack), [.. found])
        {
            Unchecked = [.. unseen],
        };
    }

    /// <summary>The pods that didn't do what they were asked.</summary>
    public static IEnumerable<Unchecked> Unseen(IEnumerable<PodAnswer> answers) => Unchecked.Of(
        "the users and settings",
        answers.Where(answer => !answer.IsDone).Select(answer => (answer.Pod, answer.Why)));

    private static Diagnostic Warning(string pods, ManualChange change) => change.UnsafeValue is { } value
        ? new Diagnostic(
            "RI4645", pods, $"the setting {change.Name} was changed by hand, from {value}",
            "up doesn't set it back, because that could lose keys",
            "Declare the new value before the next restart, which uses the declared one", Severity.Warning)
        : new Diagnostic(
            SetBack, pods, $"the {(change.IsUser ? "user" : "setting")} {change.Name} was changed by hand",
            "up sets it back", "Run up. To make such a change, declare it afterwards", Severity.Warning);
}
