using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>
/// A random password of which the deployment has a copy, so that it survives a lost state.
/// </summary>
internal sealed class GeneratedPassword(string name, GeneratedPassword.Args args, CustomResourceOptions options)
    : RedisInfraResource<GeneratedPassword, GeneratedPassword.Args>(name, args, options)
{
    /// <summary>The password of the copy, or else the initial one.</summary>
    [Output("result"), Secret]
    public Output<string> Result { get; private set; } = null!;

    internal sealed class Args(GeneratedPasswordSpec spec) : SpecArgs<GeneratedPasswordSpec>(spec)
    {
        /// <summary>The password if the deployment has none yet. A later change has no effect.</summary>
        [Input("initial", required: true), Secret]
        public required Input<string> Initial { get; init; }
    }
}
