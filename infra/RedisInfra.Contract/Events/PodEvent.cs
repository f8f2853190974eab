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

/// <summary>The kinds of events. Each kind has a limit of its own in an <see cref="EventHistory"/>.</summary>
public enum EventKind
{
    /// <summary>A replica has replaced a master that had failed. The master's last writes may be lost.</summary>
    Failover,

    /// <summary>A running master has passed its role to a replica.</summary>
    Switchover,

    /// <summary>A pod, a container or a process has started or ended.</summary>
    Restart,

    /// <summary>Any other change of a server's role, or of the master that a replica follows.</summary>
    Role,

    /// <summary>The memory guard has acted.</summary>
    Memory,

    /// <summary>The agent has intervened, for example by fencing a master or by setting files aside.</summary>
    Decision,

    /// <summary>A wait, or a step that is a part of every start or stop.</summary>
    Routine,
}
