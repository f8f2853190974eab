using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Removes members and Sentinels before their pods are deleted. A master that is removed first hands over without
/// losing a write. Removed members can't be promoted any more, and the other Sentinels forget removed Sentinels. Use
/// <see cref="MemberCount"/> and <see cref="SentinelCount"/> for the sizes of the StatefulSets, so that no pod is
/// deleted too early. The provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class SentinelDrain : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:SentinelDrain";

    /// <summary>Declares the drain <paramref name="name"/>.</summary>
    public SentinelDrain(string name, SentinelTopologyArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, SentinelTopology.WithSecrets(options))
    {
    }

    /// <summary>The number of members whose pods must exist.</summary>
    [Output("memberCount")]
    public Output<int> MemberCount { get; private set; } = null!;

    /// <summary>The number of Sentinels whose pods must exist.</summary>
    [Output("sentinelCount")]
    public Output<int> SentinelCount { get; private set; } = null!;
}
