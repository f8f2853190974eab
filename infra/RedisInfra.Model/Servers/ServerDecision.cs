namespace RedisInfra.Model.Servers;

/// <summary>A step and the reason for it, which is logged and answers probes.</summary>
/// <param name="Step">What is done.</param>
/// <param name="Reason">Why.</param>
public sealed record ServerDecision(ServerStep Step, string Reason)
{
    /// <summary>Whether clients are sent to the server.</summary>
    public bool IsReady => Step == ServerStep.Serve;
}
