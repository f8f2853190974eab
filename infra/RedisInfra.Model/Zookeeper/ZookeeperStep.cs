using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Model.Zookeeper;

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
