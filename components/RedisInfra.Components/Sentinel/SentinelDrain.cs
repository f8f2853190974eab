using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Removes members and Sentinels before their pods are deleted. A master that is removed first hands over without
/// losing a write. Removed members can't be promoted any more, and the other Sentinels forget removed Sentinels. Use
/// <see cref="MemberCount"/> and <see cref="SentinelCount"/> for the sizes of the StatefulSets, so that no pod is
/// deleted too early.
/// </summary>
internal sealed class SentinelDrain(string name, SentinelTopologyArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<SentinelDrain, SentinelTopologyArgs>(name, args, options)
{
    /// <summary>The number of members whose pods must exist.</summary>
    [Output("memberCount")]
    public Output<int> MemberCount { get; private set; } = null!;

    /// <summary>The number of Sentinels whose pods must exist.</summary>
    [Output("sentinelCount")]
    public Output<int> SentinelCount { get; private set; } = null!;
}
