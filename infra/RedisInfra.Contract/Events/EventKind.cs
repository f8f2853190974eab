namespace RedisInfra.Contract.Events;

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
