namespace RedisInfra.Agent.Servers.Planning;

/// <summary>A step and the reason for it, which is logged and answers probes.</summary>
public sealed record ServerDecision(ServerStep Step, string Reason)
{
    /// <summary>Whether clients are sent to the server.</summary>
    public bool IsReady => Step == ServerStep.Serve;
}

/// <summary>What an agent does next.</summary>
public enum ServerStep
{
    /// <summary>Nothing: the server serves.</summary>
    Serve,

    /// <summary>Nothing: something else has to happen first.</summary>
    Wait,

    /// <summary>Reads the server's files, to find out whether they are damaged.</summary>
    CheckFiles,

    /// <summary>Removes the zeros that a full disk or a power failure has left in the append-only file.</summary>
    CloseGap,

    /// <summary>Moves the append-only file away, so that the snapshot is loaded.</summary>
    SetAofAside,

    /// <summary>
    /// Moves damaged files away, so that the server starts empty and copies the data of another server.
    /// </summary>
    Discard,

    /// <summary>Writes the configuration for the server that waits.</summary>
    Prepare,

    /// <summary>Lets the server start.</summary>
    Start,

    /// <summary>Has the server write an append-only file.</summary>
    EnableAof,

    /// <summary>Has the server write a snapshot.</summary>
    Snapshot,

    /// <summary>Has the server close its append-only file.</summary>
    DisableAof,

    /// <summary>Deletes the append-only file.</summary>
    DeleteAof,

    /// <summary>Ends the conversion of the files, so that the ports open.</summary>
    Open,

    /// <summary>Kills the server. The kubelet starts it again.</summary>
    Kill,
}
