using System.Collections.Immutable;
using RedisInfra.Contract.Zookeeper;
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

/// <summary>
/// A change of the voters. Each changes one server only, so that any majority before it shares a server with any
/// majority after it.
/// </summary>
public abstract record ZookeeperStep(ZookeeperServer Server)
{
    /// <summary>A server gets a vote. It already has the data.</summary>
    public sealed record Join(ZookeeperServer Server) : ZookeeperStep(Server);

    /// <summary>A server loses its vote, and may be removed.</summary>
    public sealed record Leave(ZookeeperServer Server) : ZookeeperStep(Server);

    /// <summary>The configuration after the step.</summary>
    public ZookeeperConfiguration Apply(ZookeeperConfiguration before) => this switch
    {
        Join join => before.With(join.Server),
        _ => before.Without(Server.Id),
    };

    /// <summary>The step in words: "server 4 (zk-3) joins".</summary>
    public sealed override string ToString() =>
        $"server {Server.Id} ({Server.Pod}) {(this is Join ? "joins" : "leaves")}";
}
