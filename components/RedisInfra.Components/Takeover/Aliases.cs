using Pulumi;

namespace RedisInfra.Components;

/// <summary>The Services with the other names of a deployment.</summary>
internal sealed class Aliases(string name, Aliases.Args args, CustomResourceOptions options)
    : RedisInfraResource<Aliases, Aliases.Args>(name, args, options)
{
    internal class Args : ResourceArgs
    {
        [Input("kubernetes", required: true)]
        public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

        /// <summary>A <see cref="Model.Takeover.AliasRoutes"/> as JSON.</summary>
        [Input("routes", required: true)]
        public Input<string> Routes { get; set; } = null!;
    }
}
