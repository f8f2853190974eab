using Pulumi;

namespace RedisInfra.Components;

/// <summary>The users of members and Sentinels.</summary>
/// <param name="Members">The users of applications at the members.</param>
/// <param name="Sentinels">The declared users of the Sentinels; null if there are none.</param>
/// <param name="Credentials">All users, for the pods.</param>
internal sealed record SentinelUsers(ServerUsers Members, RedisUsers? Sentinels, PodCredentials Credentials)
{
    /// <summary>The password of the Sentinels' default user; null if that user can't log in.</summary>
    private Output<string>? DefaultPassword { get; init; }

    /// <summary>Declares the users. A shard of a twemproxy pool has the users of its pool instead.</summary>
    public static SentinelUsers Create(RedisSentinelScope scope, SentinelExternal external)
    {
        var args = scope.Args;
        if (args.Pool is { } pool)
        {
            var poolUsers = new ServerUsers(pool.Auth, DeclaredUsers: null, Lines: Output.Create(""));
            return new SentinelUsers(poolUsers, Sentinels: null, pool.Credentials);
        }

        var labels = Labels.ForPods(scope.SentinelSelector);
        var members = ServerUsers.Create(scope, args);
        var sentinels = RedisUsers.Create(
            scope, args.SentinelUsers, scope.SentinelName, labels, ofSentinels: true, members.DeclaredUsers);

        var password = members.Auth.Password;
        var previousPassword = args.PreviousPassword;
        if (args.SentinelPassword is { } given)
        {
            password = RedisAuth.Create(scope, given, labels, "sentinel-auth").Password;
            previousPassword = null;
        }

        var sentinelLines = args.DefaultUser
            ? ServerUsers.LinesOf(password, previousPassword, sentinels, ofSentinels: true)
            : ServerUsers.LinesWithoutDefault(sentinels);
        var credentials = DeclareCredentials(scope, members.Lines, sentinelLines, external);
        return new SentinelUsers(members, sentinels, credentials)
        {
            DefaultPassword = args.DefaultUser ? password : null,
        };
    }

    /// <summary>
    /// The keys of a user's <see cref="ServiceBinding"/> for the Sentinels. There are none if the Sentinels don't know
    /// the user: the Sentinels' default password may be the members' default password, which allows more than this user
    /// may do.
    /// </summary>
    public IEnumerable<(string Key, Output<string> Value)> SentinelBindingKeys(string user)
    {
        var password = user == ServerUsers.Default ? DefaultPassword : Sentinels?.Passwords.GetValueOrDefault(user);
        if (password is null)
            return [];
        return [("sentinelUsername", Output.Create(user)), ("sentinelPassword", password)];
    }

    private static PodCredentials DeclareCredentials(
        RedisSentinelScope scope, Output<string> memberLines, Output<string> sentinelLines, SentinelExternal external)
    {
        string[] services =
        [
            scope.Name, scope.ReadName, scope.SentinelName, $"*.{scope.NodesName}",
            $"*.{scope.SentinelNodesName}",
        ];
        return PodCredentials.Declare(scope, new CredentialsContent
        {
            Pods = Labels.Text([scope.Name], Labels.NodeComponent, Labels.SentinelComponent, Labels.ProxyComponent),
            SystemUsers =
            [
                SystemUser.Admin, SystemUser.Provider, SystemUser.Replica, SystemUser.Sentinel, .. scope.OptionalUsers,
            ],
            UserLines = memberLines,
            SentinelUserLines = sentinelLines,
            Tls = ServerTls.Create(scope, scope.Args.Tls, services, external.Hosts),
        });
    }
}
