using Pulumi;

namespace RedisInfra.Components;

/// <summary>The step of a takeover before the servers exist.</summary>
internal sealed class TakeoverCheck(string name, Takeover.Args args, CustomResourceOptions options)
    : RedisInfraResource<TakeoverCheck, Takeover.Args>(name, args, options);

/// <summary>The step of a takeover after the deployment works.</summary>
internal sealed class Takeover(string name, Takeover.Args args, CustomResourceOptions options)
    : RedisInfraResource<Takeover, Takeover.Args>(name, args, options)
{
    internal sealed class Args : Aliases.Args
    {
        /// <summary>A <see cref="Model.Takeover.TakeoverRequest"/> as JSON.</summary>
        [Input("request", required: true)]
        public Input<string> Request { get; set; } = null!;

        /// <summary>The password of the source.</summary>
        [Input("password"), Secret]
        public Input<string>? Password { get; set; }

        /// <summary>The password of its Sentinels.</summary>
        [Input("sentinelPassword"), Secret]
        public Input<string>? SentinelPassword { get; set; }

        /// <summary>The declared passwords of the deployment's default user.</summary>
        [Input("ownPasswords"), Secret]
        public InputList<string>? OwnPasswords { get; set; }

        /// <summary>That of its Sentinels, if they have another one.</summary>
        [Input("ownSentinelPasswords"), Secret]
        public InputList<string>? OwnSentinelPasswords { get; set; }
    }
}
