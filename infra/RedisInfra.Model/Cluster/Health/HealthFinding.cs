using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Health;

/// <summary>One problem of a cluster.</summary>
/// <param name="Code">The kind of problem.</param>
/// <param name="Member">The member that reports it, or "" if it concerns all.</param>
/// <param name="What">The problem, as a clause.</param>
/// <param name="Severity">The severity; a cluster with an error isn't healthy.</param>
public sealed record HealthFinding(HealthCode Code, string Member, string What, Severity Severity = Severity.Error)
{
    /// <summary>"member: what".</summary>
    public override string ToString() => Member.Length == 0 ? What : $"{Member}: {What}";
}
