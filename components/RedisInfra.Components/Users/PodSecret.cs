using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A Secret that pods mount and whose changes reach them without a restart. An update returns when all running pods use
/// the new content. Meanwhile, servers accept old and new passwords, so no client and no other server is refused.
/// </summary>
internal sealed class PodSecret(string name, PodSecretArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<PodSecret, PodSecretArgs>(name, args, options);
