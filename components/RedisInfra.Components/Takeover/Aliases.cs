using Pulumi;
using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Components;

/// <summary>The Services for the aliases of a deployment.</summary>
internal sealed class Aliases(string name, SpecArgs<AliasRoutes> args, CustomResourceOptions options)
    : RedisInfraResource<Aliases, SpecArgs<AliasRoutes>>(name, args, options);
