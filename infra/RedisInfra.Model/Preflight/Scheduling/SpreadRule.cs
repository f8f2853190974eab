namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>A rule with which the scheduler must spread the pods of a workload.</summary>
/// <param name="Key">The node label whose values are the topology domains.</param>
/// <param name="MaxSkew">
/// How many pods a domain may have more than the emptiest domain; null if each pod needs a domain of its own.
/// </param>
public sealed record SpreadRule(string Key, int? MaxSkew);
