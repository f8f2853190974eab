namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>A step with its reason.</summary>
/// <param name="Reason">Why, for people.</param>
/// <param name="Nutcracker">The process that the step is about, as it is afterwards.</param>
public sealed record ProxyDecision(ProxyStep Step, string Reason, Nutcracker? Nutcracker = null);
