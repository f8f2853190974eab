using System.Text.Json;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Events;

/// <summary>Something that the agent of a pod has decided or observed.</summary>
/// <param name="Time">When the agent recorded the event, on the clock of the pod's node.</param>
/// <param name="Name">One of <see cref="EventNames"/>, or the name of a decision, such as "force-promotion".</param>
/// <param name="Reason">What has happened and why, as a clause for people.</param>
public sealed record PodEvent(DateTimeOffset Time, string Name, string Reason)
{
    private const int MaxReasonLength = 400;

    public EventKind Kind => EventNames.KindOf(Name);

    /// <summary>Creates the event for a line of the agent's log, without the parts that must not be kept.</summary>
    public static PodEvent FromLog(DateTimeOffset time, string decision, string reason)
    {
        var name = JsonNamingPolicy.KebabCaseLower.ConvertName(decision);

        // The later sentences of a wait are advice, which may be dangerous once the situation has passed.
        var fact = name == "wait" ? reason.Split(". ")[0] : reason;
        return new(time, name, Excerpt.Printable(WithoutArguments(fact), MaxReasonLength));
    }

    /// <summary>An error of Redis may quote the arguments of a command, and an argument may be a password.</summary>
    private static string WithoutArguments(string reason)
    {
        var error = reason.IndexOf("ERR ", StringComparison.Ordinal);
        var quote = error < 0 ? -1 : reason.IndexOf(" '", error, StringComparison.Ordinal);
        return quote < 0 ? reason : $"{reason[..quote]} …";
    }
}
