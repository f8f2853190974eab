using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Prepares the removal of members and Sentinels. A master that is removed first hands over without losing a write, and
/// removed members can't be promoted any more. Use <see cref="MemberCount"/> and <see cref="SentinelCount"/> for the
/// sizes of the StatefulSets, so that no pod is deleted too early.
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
