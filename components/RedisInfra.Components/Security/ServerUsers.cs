using Pulumi;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>The users of applications at a component's servers.</summary>
/// <param name="Auth">The user in the connection string: the default user, or the first declared user.</param>
/// <param name="Users">The default user, followed by the declared users.</param>
internal sealed record ServerUsers(RedisAuth Auth, IReadOnlyList<AclUser> Users)
{
    /// <summary>The passwords of the default user; null if that user can't log in.</summary>
    public UserPassword? DefaultPassword => Users[0].Password;

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The component's arguments.</param>
    public static ServerUsers Create(ComponentScope scope, RedisComponentArgs args)
    {
        var secret = (scope.ObjectName("users"), Labels.Create(scope.Name, "users"));
        var passwords = RedisUsers.DeclarePasswords(scope, args.Users, "user", secret, known: []);
        var ofDefault = args.HasDefaultUser ? UserPassword.OfDefaultUser(scope) : null;
        AclUser[] users =
        [
            AclUser.AtServers(args, AclUser.Default, ofDefault),
            .. passwords.Select(user => AclUser.AtServers(args, user.Key, user.Value)),
        ];

        var labels = Labels.Create(scope.Name, RedisAuth.Role);
        if (ofDefault is not null)
            return new(RedisAuth.Create(scope, ofDefault, labels), users);
        var first = args.Users[0].Name;
        return new(RedisAuth.Create(scope, passwords[first], labels, user: first), users);
    }

    /// <summary>The commands that each user may run. This has no passwords and no keys, so it isn't secret.</summary>
    public static Output<Dictionary<string, CommandPermissions>> DescribePermissions(RedisComponentArgs args)
    {
        string[] ofDefault = args.HasDefaultUser ? [AclUser.Default] : [];
        var users = args.Users.Select(user => user.Name).Union(ofDefault)
            .Select(name => AclUser.DeclaredRules(args, name).Apply(rules => (Name: name, Rules: rules)));
        var permissions = Output.All(users)
            .Apply(known => known.ToDictionary(user => user.Name, user => CommandPermissions.Parse(user.Rules)));
        return Output.Unsecret(permissions);
    }
}
