using Pulumi;

namespace RedisInfra.Components;

/// <summary>The users of members and Sentinels.</summary>
/// <param name="Members">The users of applications at the members.</param>
/// <param name="Sentinels">The users of applications at the Sentinels.</param>
/// <param name="Credentials">All users, for the pods.</param>
internal sealed record SentinelUsers(ServerUsers Members, IReadOnlyList<AclUser> Sentinels, PodCredentials Credentials)
{
    private const string AuthRole = "sentinel-auth";

    /// <summary>Declares the users. A shard of a twemproxy pool has the users of its pool instead.</summary>
    public static SentinelUsers Create(RedisSentinelScope scope, SentinelExternal external)
    {
        var args = scope.Args;
        if (args.Pool is { } pool)
            return new SentinelUsers(new ServerUsers(pool.Auth, Users: []), Sentinels: [], pool.Credentials);

        var labels = Labels.ForPods(scope.SentinelSelector);
        var members = ServerUsers.Create(scope, args);
        var passwords = RedisUsers.DeclarePasswords(
            scope, args.SentinelUsers, "sentinel-user", ($"{scope.SentinelName}-users", labels), members.Users);

        var ofDefault = members.DefaultPassword;
        if (args.SentinelPassword is { } given)
        {
            ofDefault = UserPassword.Declare(scope, AuthRole, given);
            RedisAuth.Create(scope, ofDefault, labels, AuthRole);
        }

        AclUser[] sentinels =
        [
            AclUser.AtSentinels(args.SentinelUsers, AclUser.Default, args.DefaultUser ? ofDefault : null),
            .. passwords.Select(user => AclUser.AtSentinels(args.SentinelUsers, user.Key, user.Value)),
        ];
        return new SentinelUsers(members, sentinels, DeclareCredentials(scope, members.Users, sentinels, external));
    }

    /// <summary>
    /// The keys of a user's <see cref="ServiceBinding"/> for the Sentinels. There are none if the Sentinels don't know
    /// the user: the Sentinels' default password may be the members' default password, which allows more than this user
    /// may do.
    /// </summary>
    public IEnumerable<(string Key, Output<string> Value)> SentinelBindingKeys(string user)
    {
        if (Sentinels.FirstOrDefault(known => known.Name == user)?.Password is not { } password)
            return [];
        return [("sentinelUsername", Output.Create(user)), ("sentinelPassword", password.Current)];
    }

    private static PodCredentials DeclareCredentials(
        RedisSentinelScope scope, IReadOnlyList<AclUser> members, IReadOnlyList<AclUser> sentinels,
        SentinelExternal external)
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
            Users = members,
            SentinelUsers = sentinels,
            Tls = ServerTls.Create(scope, scope.Args.Tls, services, external.Hosts),
        });
    }
}
