using Pulumi;

namespace RedisInfra.Components;

/// <summary>The users of members and Sentinels.</summary>
/// <param name="Members">The users of applications at the members.</param>
/// <param name="Sentinels">The declared users of the Sentinels; null if there are none.</param>
/// <param name="Credentials">All users, for the pods.</param>
internal sealed record SentinelUsers(ServerUsers Members, RedisUsers? Sentinels, PodCredentials Credentials)
{
    /// <summary>The password of the Sentinels' default user; null if it can't log in.</summary>
    private Output<string>? DefaultPassword { get; init; }

    /// <summary>
    /// The keys of a user's <see cref="ServiceBinding"/> for the Sentinels. There are none if the Sentinels don't know
    /// the user: their default password may be that of the members, and allow more than the user's own.
    /// </summary>
    public IEnumerable<(string Key, Output<string> Value)> AtSentinels(string user) =>
        (user == ServerUsers.Default ? DefaultPassword : Sentinels?.Passwords.GetValueOrDefault(user)) is { } password
            ? [("sentinelUsername", Output.Create(user)), ("sentinelPassword", password)]
            : [];

    /// <summary>The users; those of the component that contains this one, if there is one.</summary>
    public static SentinelUsers Create(RedisSentinelScope scope, SentinelExternal external)
    {
        var (args, layout, labels) = (scope.Args, scope.Layout, Labels.OfSentinel(scope.Name));
        if (args.Shared is var (auth, credentials))
            return new SentinelUsers(new ServerUsers(auth, null, Output.Create("")), null, credentials);
        var members = ServerUsers.Create(scope, args, layout.AuthSecretName);
        var sentinels = RedisUsers.Create(
            scope, args.SentinelUsers, layout.SentinelName, labels, "sentinel-user", members.Declared);
        var (password, previous) = (members.Auth.Password, args.PreviousPassword);
        if (args.SentinelPassword is { } given)
        {
            var own = RedisAuth.Create(scope, given, layout.SentinelAuthSecretName, labels, "sentinel-auth");
            (password, previous) = (own.Password, null);
        }

        var lines = args.DefaultUser
            ? ServerUsers.LinesOf(password, previous, sentinels, ofSentinels: true)
            : ServerUsers.LinesWithoutDefault(sentinels);
        return new SentinelUsers(members, sentinels, PodCredentials.Create(
            scope, Labels.Text([scope.Name], Labels.NodeComponent, Labels.SentinelComponent, Labels.ProxyComponent),
            [SystemUser.Admin, SystemUser.Provider, SystemUser.Replica, SystemUser.Sentinel, .. scope.OptionalUsers],
            members.Lines,
            [(LiveSettings.File, LiveSettings.Render(scope, args))], args.SystemUsersRevision, lines,
            tls: ServerTls.Create(
                scope, args.Tls, args.ClusterDomain,
                [
                    layout.WriteName, layout.ReadName, layout.SentinelName, $"*.{layout.NodesName}",
                    $"*.{layout.SentinelNodesName}",
                ],
                external.Hosts)))
        { DefaultPassword = args.DefaultUser ? password : null };
    }
}
