using Pulumi;
using Pulumi.Random;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>The user of applications, and the Secret with its password.</summary>
/// <param name="User">The name of the user; null for the default user.</param>
/// <param name="Password">The password, always marked as secret; empty if clients don't log in.</param>
/// <param name="SecretName">The name of the Secret.</param>
/// <param name="Secret">The Secret.</param>
internal sealed record RedisAuth(string? User, Output<string> Password, string SecretName, PodFiles Secret)
{
    /// <summary>The key of the password in the Secret.</summary>
    public const string Key = "password";

    /// <summary>The role of the Secret, and of the default user's password.</summary>
    public const string Role = "auth";

    /// <summary>By default, an idle client or a subscriber only notices a dead node after more than a minute.</summary>
    private const string KeepAliveOption = ",keepAlive=10";

    private const int PasswordLength = 32;
    private const int RevisionLength = 8;

    /// <param name="scope">The component's scope.</param>
    /// <param name="password">The password.</param>
    /// <param name="labels">The labels of the Secret.</param>
    /// <param name="role">The role of the Secret, which is part of its name.</param>
    /// <param name="user">The name of the user; null for the default user.</param>
    public static RedisAuth Create(
        ComponentScope scope, UserPassword password, Dictionary<string, string> labels, string role = Role,
        string? user = null)
    {
        var secretName = scope.ObjectName(role);
        var data = new InputMap<string> { [Key] = password.Current };
        if (user is not null)
            data.Add("username", user);
        var secret = PodFiles.DeclareMutable(scope, role, new(secretName, labels), data);
        return new RedisAuth(user, password.Current, secretName, secret);
    }

    /// <summary>The connection string for StackExchange.Redis.</summary>
    /// <param name="endpoint">"host:port", and options separated by commas.</param>
    /// <param name="options">More options, each after a comma.</param>
    public Output<string> ConnectionString(Output<string> endpoint, string options)
    {
        var userOption = User is null ? "" : $",user={User}";
        var passwordOption = Password.Apply(password => password is "" ? "" : $",password={password}");
        return Output.Tuple(endpoint, passwordOption)
            .Apply(pair => $"{pair.Item1}{options}{KeepAliveOption}{userOption}{pair.Item2}");
    }

    /// <summary>Generates a password, which never changes afterwards.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the password among the component's children.</param>
    /// <param name="predecessor">The deployment whose password is inherited, if it has one for this role.</param>
    public static Output<string> Generated(ComponentScope scope, string role, Output<Predecessor>? predecessor = null)
    {
        var own = new GeneratedPasswordSpec(Key: role);
        var spec = predecessor?.Apply(known => own with { Predecessor = known }) ?? Output.Create(own);
        var random = new RandomPassword(
            scope.ChildName($"{role}-random"),
            new RandomPasswordArgs
            {
                // Waits for the namespace, and therefore until all inputs are accepted.
                Length = scope.Namespace.Apply(_ => PasswordLength),
                // Letters and digits need no quoting in redis.conf, connection strings and shells.
                Special = false,
            },
            scope.Child());
        return new GeneratedPassword(
            scope.ChildName($"{role}-password"),
            new GeneratedPassword.Args(spec) { Initial = random.Result, Kubernetes = scope.Kubernetes },
            scope.Child()).Result;
    }

    /// <summary>
    /// A string that changes with the password. It is safe to show in a pod's annotations, because it is a digest with
    /// a secret salt.
    /// </summary>
    public static Output<string> RevisionOf(ComponentScope scope, string role, Output<string> password) =>
        Output.Unsecret(Output.Tuple(Generated(scope, $"{role}-salt"), password)
            .Apply(pair => Naming.Digest($"{pair.Item1}\n{pair.Item2}", RevisionLength)));
}
