using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Removes members from a Redis Cluster before their pods are deleted. Members that are no longer declared hand over
/// their slots and roles, are forgotten by the others, and are emptied. Use <see cref="SafeMembers"/> for the size of
/// each workload, so that no pod is deleted too early.
/// </summary>
internal sealed class ClusterDrain(string name, ClusterDrainArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<ClusterDrain, ClusterDrainArgs>(name, args, options)
{
    /// <summary>
    /// The names of the members whose pods must stay. All others have handed over their slots and roles.
    /// </summary>
    [Output("safeMembers")]
    public Output<ImmutableArray<string>> SafeMembers { get; private set; } = null!;

    /// <summary>The declared members with their current or new shards.</summary>
    [Output("members")]
    public Output<ImmutableArray<ClusterDrainMember>> Members { get; private set; } = null!;

    /// <summary>Members that were removed while they were unreachable. Their disks may still contain data.</summary>
    [Output("unreached")]
    public Output<ImmutableArray<string>> Unreached { get; private set; } = null!;
}
