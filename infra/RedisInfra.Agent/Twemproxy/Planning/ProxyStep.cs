namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>What the agent of a proxy does next.</summary>
public enum ProxyStep
{
    /// <summary>Nothing may be served now.</summary>
    Wait,

    /// <summary>Ask the shards which rings may be used.</summary>
    Ask,

    /// <summary>Start a nutcracker.</summary>
    Start,

    /// <summary>
    /// Start HAProxy. It inherits the listening sockets of the previous HAProxy, without closing a connection.
    /// </summary>
    StartFront,

    /// <summary>Record whether the password of a nutcracker is accepted.</summary>
    Note,

    /// <summary>End one nutcracker.</summary>
    Retire,

    /// <summary>End all processes. Their clients must reconnect.</summary>
    Stop,

    /// <summary>The proxy can't use what the pod mounts, and keeps what it has.</summary>
    Refuse,

    /// <summary>The proxy runs with what the pod mounts.</summary>
    Serve,
}
