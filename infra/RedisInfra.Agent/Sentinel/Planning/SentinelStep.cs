namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>What the agent of a running Sentinel does next.</summary>
public enum SentinelStep
{
    /// <summary>Nothing.</summary>
    Stay,

    /// <summary>
    /// Sends the Sentinel a hello message, with which Sentinels tell each other that they exist and who the master is.
    /// The message is sent in the name of <see cref="SentinelDecision.Sender"/>.
    /// </summary>
    Tell,

    /// <summary>
    /// SENTINEL RESET: the Sentinel forgets the other Sentinels, the replicas, and what it has seen of the master. It
    /// learns again of those that exist.
    /// </summary>
    Reset,

    /// <summary>Stops the Sentinel, so that it starts again with a new configuration.</summary>
    Restart,
}
