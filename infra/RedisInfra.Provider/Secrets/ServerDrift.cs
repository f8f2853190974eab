using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Secrets;

/// <summary>Users and settings that somebody has changed in running servers.</summary>
internal static class ServerDrift
{
    /// <summary>The script that prints a line for each.</summary>
    public const string Script = "/etc/redisinfra/drift.sh";

    private const string SetBack = "RI4644";
    private const int MostNamed = 6;

    /// <summary>Reads the answers of the script. A difference that several pods have is reported once.</summary>
    public static Drift Of(IReadOnlyList<PodAnswer> answers)
    {
        Diagnostic[] found =
        [
            .. from answer in answers
               where answer.Code == PodAnswer.Done
               from line in answer.Said.Split("; ", StringSplitOptions.RemoveEmptyEntries).Distinct()
               group answer.Pod by line into pods
               select Warning(Amounts.List(pods, MostNamed), pods.Key),
        ];
        var unseen = Unseen(answers).ToList();
        return new Drift(unseen.Count > 0 || found.Any(one => one.Code == SetBack), [.. found])
        {
            Unchecked = [.. unseen],
        };
    }

    /// <summary>The pods in which a script didn't do its work.</summary>
    public static IEnumerable<Unchecked> Unseen(IEnumerable<PodAnswer> answers) => Unchecked.Of(
        "the users and settings",
        answers.Where(answer => answer.Code != PodAnswer.Done).Select(answer => (answer.Pod, answer.Why)));

    private static Diagnostic Warning(string pods, string line) => line.Split(' ') is ["unsafe", var name, var value]
        ? new Diagnostic(
            "RI4645", pods, $"the setting {name} was changed by hand, from {value}",
            "up doesn't set it back, because that could lose keys",
            "Declare the new value before the next restart, which uses the declared one", Severity.Warning)
        : new Diagnostic(
            SetBack, pods, $"the {line} was changed by hand", "up sets it back",
            "Run up. To make such a change, declare it afterwards", Severity.Warning);
}
