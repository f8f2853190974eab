using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Enlarges the claims of a workload without a restart of its pods. When a larger size is declared, it changes the
/// existing claims and waits until the volumes have the new size. Then it deletes the StatefulSet without its pods,
/// because a claim template can't change: the new StatefulSet takes over the running pods.
/// </summary>
internal sealed class VolumeExpansion(string name, VolumeExpansionArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<VolumeExpansion, VolumeExpansionArgs>(name, args, options);
