using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>An entry of <c>redis-infra:redis</c>.</summary>
/// <param name="Name">The key of the entry, which is the Pulumi name of the deployment.</param>
/// <param name="Topology">The topology, which decides which component is declared.</param>
/// <param name="Args">The component's arguments.</param>
internal sealed record StackDeployment(string Name, StackTopology Topology, RedisInfraArgs Args)
{
    /// <summary>The option Protect of the component.</summary>
    public bool? Protect { get; init; }

    /// <summary>Declares the component; returns its endpoints.</summary>
    public IEnumerable<StackEndpoint> Declare() =>
        Topology.Declare(Name, Args, new ComponentResourceOptions { Protect = Protect });
}
