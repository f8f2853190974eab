using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>
/// A Secret that pods mount and whose changes reach them without a restart. An update returns when all running pods use
/// the new content. During the update, servers accept old and new passwords, so no client and no other server is
/// refused.
/// </summary>
internal sealed class Credentials(string name, Credentials.Args args, CustomResourceOptions options)
    : RedisInfraResource<Credentials, Credentials.Args>(name, args, options)
{
    internal sealed class Args(CredentialsSpec spec) : SpecArgs<CredentialsSpec>(spec)
    {
        /// <summary>The name of the Secret.</summary>
        [Input("name", required: true), Identity]
        public required Input<string> Name { get; init; }

        /// <summary>Files with ACL users, as lines of redis.conf: "user NAME reset on #DIGEST RULES".</summary>
        [Input("users", required: true), Secret]
        public InputMap<string> Users { get; } = new();

        /// <summary>The other files by name, such as the passwords with which pods log in.</summary>
        [Input("files"), Secret]
        public InputMap<string> Files { get; } = new();
    }
}
