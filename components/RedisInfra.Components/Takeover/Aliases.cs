using Pulumi;
using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Components;

/// <summary>The Services for the aliases of a deployment, and the Secrets that it keeps for them.</summary>
internal sealed class Aliases(string name, Aliases.Args args, CustomResourceOptions options)
    : RedisInfraResource<Aliases, Aliases.Args>(name, args, options)
{
    internal sealed class Args(Output<AliasRoutes> routes) : SpecArgs<AliasRoutes>(routes)
    {
        /// <summary>The values of the deployment's own Secrets for applications, by "ROLE/KEY".</summary>
        [Input("secrets"), Secret]
        public InputMap<string>? Secrets { get; init; }
    }
}
