using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The claim of a single server. The provider <c>pulumi-resource-redisinfra</c> implements it, because the Kubernetes
/// provider would refuse a claim that an earlier deployment has kept.
/// </summary>
internal sealed class ServerClaim(string name, ServerClaimArgs args, CustomResourceOptions options)
    : RedisInfraResource<ServerClaim, ServerClaimArgs>(name, args, options);
