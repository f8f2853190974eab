namespace RedisInfra.Contract.Events;

/// <summary>The names of what an agent observes. All other events have the name of a decision.</summary>
public static class EventNames
{
    public const string Failover = "failover";
    public const string Switchover = "switchover";
    public const string FailedSwitchover = "failed-switchover";
    public const string LostWrites = "lost-writes";
    public const string Flush = "flush";
    public const string Role = "role";
    public const string PodStart = "pod-start";
    public const string PodStop = "pod-stop";
    public const string AgentRestart = "agent-restart";
    public const string ServerEnd = "server-end";

    /// <summary>The only event that comes from Kubernetes, and not from an agent.</summary>
    public const string ContainerEnd = "container-end";

    /// <summary>The kind of an event. A name that isn't listed is a decision, so that it is never hidden.</summary>
    public static EventKind KindOf(string name) => name switch
    {
        Failover => EventKind.Failover,
        Switchover => EventKind.Switchover,
        Role => EventKind.Role,
        PodStart or PodStop or AgentRestart or ServerEnd or ContainerEnd or "ended" => EventKind.Restart,
        "defragment" or "skip-defragment" or "slow-writers" or "slow-loading" or "give-up-save" or "headroom" =>
            EventKind.Memory,
        "begin" or "wait" or "retry" or "prepare" or "start" or "start-front" or "serve" or "stay" or "stop" or "ask"
            or "join" or "record-term" or "campaign" or "decline" or "tell" or "reload" or "note" or "keep-masters" =>
            EventKind.Routine,
        _ => EventKind.Decision,
    };
}
