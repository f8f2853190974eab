using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>
/// A random password. The deployment keeps a copy in Kubernetes, so losing the Pulumi state doesn't change it.
/// </summary>
internal sealed class GeneratedPassword(string name, GeneratedPassword.Args args, CustomResourceOptions options)
    : RedisInfraResource<GeneratedPassword, GeneratedPassword.Args>(name, args, options)
{
    /// <summary>The password from the deployment's copy, or the initial password if there is no copy.</summary>
    [Output("result"), Secret]
    public Output<string> Result { get; private set; } = null!;

    internal sealed class Args(Output<GeneratedPasswordSpec> spec) : SpecArgs<GeneratedPasswordSpec>(spec)
    {
        /// <summary>The password to use if the deployment has none yet. A later change has no effect.</summary>
        [Input("initial", required: true), Secret]
        public required Input<string> Initial { get; init; }
    }
}
