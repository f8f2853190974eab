namespace RedisInfra.Model.Twemproxy.Proxies;

/// <summary>A step with its reason.</summary>
/// <param name="Step">What is done.</param>
/// <param name="Reason">Why, for people.</param>
/// <param name="Nutcracker">The one that the step is about, as it is afterwards.</param>
public sealed record ProxyDecision(ProxyStep Step, string Reason, Nutcracker? Nutcracker = null);
