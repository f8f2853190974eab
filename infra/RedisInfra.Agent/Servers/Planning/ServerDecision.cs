namespace RedisInfra.Agent.Servers.Planning;

/// <summary>A step and the reason for it, which is logged and answers probes.</summary>
public sealed record ServerDecision(ServerStep Step, string Reason)
{
    /// <summary>Whether clients are sent to the server.</summary>
    public bool IsReady => Step == ServerStep.Serve;
}
