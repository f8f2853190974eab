using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Zookeeper;

/// <summary>The result of planning an ensemble's size.</summary>
public abstract record ZookeeperPlan
{
    private ZookeeperPlan()
    {
    }

    /// <summary>The declared servers vote; there is nothing to do.</summary>
    public sealed record Balanced : ZookeeperPlan;

    /// <summary>Steps to take one after the other.</summary>
    /// <param name="All">The steps, one or more.</param>
    public sealed record Steps(ImmutableArray<ZookeeperStep> All) : ZookeeperPlan;

    /// <summary>The next step must wait for a server.</summary>
    /// <param name="Reason">The server, and the reason.</param>
    public sealed record NotReady(string Reason) : ZookeeperPlan;

    /// <summary>The change is refused.</summary>
    /// <param name="Findings">The reasons.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Findings) : ZookeeperPlan;
}
