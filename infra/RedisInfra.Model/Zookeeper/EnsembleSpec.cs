using System.Collections.Immutable;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Shared;

namespace RedisInfra.Model.Zookeeper;

/// <summary>The input record of a ZooKeeper ensemble's Drain and Topology.</summary>
/// <param name="Name">The name of the ensemble.</param>
/// <param name="Servers">The declared servers, all of which should vote.</param>
public sealed record EnsembleSpec(string Name, ImmutableArray<ZookeeperServer> Servers) : ITopologySpec<EnsembleSpec>
{
    /// <inheritdoc/>
    public static string Kind => "zookeeper";

    /// <inheritdoc/>
    public string Where => $"ZookeeperEnsemble \"{Name}\"";

    /// <inheritdoc/>
    public IEnumerable<string> Pods => Servers.Select(server => server.Pod);

    /// <inheritdoc/>
    public EnsembleSpec WithDomain(string domain) =>
        this with { Servers = [.. Servers.Select(server => server with { Host = $"{server.Host}.{domain}" })] };
}
