using Pulumi;

namespace RedisInfra.Components;

/// <summary>The users of applications at a component's servers.</summary>
/// <param name="Auth">The user in the connection string: the default user, or the first declared one.</param>
/// <param name="Declared">The declared users; null if there are none.</param>
/// <param name="Lines">The lines of redis.conf for all of them.</param>
internal sealed record ServerUsers(RedisAuth Auth, RedisUsers? Declared, Output<string> Lines)
{
    /// <summary>The name of the user with which clients log in if they only send a password.</summary>
    public const string Default = "default";

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The component's arguments.</param>
    /// <param name="secretName">The name of the Secret with the password in the connection string.</param>
    public static ServerUsers Of(ComponentScope scope, RedisServerArgs args, string secretName)
    {
        var declared = RedisUsers.Of(scope, args.Users, scope.Name, Labels.Of(scope.Name, "users"));
        var labels = Labels.Of(scope.Name, "auth");
        if (!args.DefaultUser)
        {
            var first = args.Users[0].Name;
            var user = RedisAuth.Of(scope, declared!.Passwords[first], secretName, labels, user: first);
            return new ServerUsers(user, declared, LinesWithoutDefault(declared));
        }

        var auth = RedisAuth.Of(scope, args.Password, secretName, labels);
        return new ServerUsers(auth, declared, LinesOf(auth.Password, args.PreviousPassword, declared));
    }

    /// <summary>The lines of declared users, and of a default user that can't log in.</summary>
    /// <param name="declared">The declared users; null if there are none.</param>
    public static Output<string> LinesWithoutDefault(RedisUsers? declared) =>
        (declared?.Lines ?? Output.Create("")).Apply(lines => UserLines.Off(Default) + lines);

    /// <summary>The lines of the default user, which may do everything, and of declared users.</summary>
    /// <param name="password">The password of the default user.</param>
    /// <param name="previous">Another one that is accepted, too.</param>
    /// <param name="declared">The declared users; null if there are none.</param>
    public static Output<string> LinesOf(Output<string> password, Input<string>? previous, RedisUsers? declared) =>
        Output.Tuple(password, Inputs.Text(previous), declared?.Lines ?? Output.Create("")).Apply(parts =>
            UserLines.Of(Default, "~* &* +@all", parts.Item1, parts.Item2) + parts.Item3);
}
