using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Waits until the agents have formed the set as it is declared, and verifies it. It also reverts settings that differ
/// from the declaration, and makes the Sentinels forget removed replicas.
/// </summary>
internal sealed class SentinelTopology(string name, SentinelTopologyArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<SentinelTopology, SentinelTopologyArgs>(name, args, options)
{
    /// <summary>"ok" if all servers agree, otherwise "degraded".</summary>
    [Output("state")]
    public Output<string> State { get; private set; } = null!;

    /// <summary>The name of the master at the last check. It changes with a failover.</summary>
    [Output("master")]
    public Output<string> Master { get; private set; } = null!;

    /// <summary>The number of replicas.</summary>
    [Output("replicas")]
    public Output<int> Replicas { get; private set; } = null!;

    /// <summary>The addresses of the Sentinels: "host:port".</summary>
    [Output("sentinelEndpoints")]
    public Output<ImmutableArray<string>> SentinelEndpoints { get; private set; } = null!;
}
