using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Keeps running servers and their Sentinels as declared: it forms a new deployment, or adopts an existing one, applies
/// the declared settings, verifies the result, and makes the Sentinels forget removed servers. The provider
/// <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class SentinelTopology : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:SentinelTopology";

    /// <summary>Declares the topology <paramref name="name"/>.</summary>
    public SentinelTopology(string name, SentinelTopologyArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, WithSecrets(options))
    {
    }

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

    /// <summary>The options of the resource, with the passwords marked as secret.</summary>
    internal static CustomResourceOptions WithSecrets(CustomResourceOptions? options) => CustomResourceOptions.Merge(
        new CustomResourceOptions { AdditionalSecretOutputs = { "password", "watchPassword", "sentinelPassword" } },
        options ?? new CustomResourceOptions());
}
