using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>The passwords of a user, wherever they come from. All are marked as secret.</summary>
/// <param name="Current">The password that applications get; empty if they don't log in.</param>
internal sealed record UserPassword(Output<string> Current)
{
    /// <summary>The other passwords that are accepted, with spaces between.</summary>
    public Output<string> Others { get; private init; } = Output.Create("");

    /// <summary>The Secret from which the password comes; null if it is declared or generated.</summary>
    public RedisSecretKeyArgs? Source { get; private init; }

    /// <summary>The passwords as <see cref="DataImport.Args.OwnPasswords"/> has them, which a preview knows.</summary>
    public Output<string> Given =>
        GeneratedRole is null ? Output.Format($"{Current} {Others}") : Output.Format($" {Others}");

    private string? GeneratedRole { get; init; }

    private bool HasPrevious { get; init; }

    /// <summary>Declares the password of the default user, or of ZooKeeper's administrator.</summary>
    public static UserPassword OfDefaultUser(ComponentScope scope)
    {
        var args = scope.Args;
        var password = Declare(scope, RedisAuth.Role, args.DeclaredPassword, args.PasswordSecret);
        if (args.DeclaredPassword is not null || args.PasswordSecret is not null)
            scope.GivenPassword = password.Current;
        return password.Accepting((args as RedisComponentArgs)?.PreviousPassword);
    }

    /// <summary>Takes the declared password, reads it from its Secret, or else inherits or generates it.</summary>
    public static UserPassword Declare(
        ComponentScope scope, string role, Input<string>? declared, RedisSecretKeyArgs? source = null)
    {
        if (declared is not null)
            return new(Output.CreateSecret(declared.ToOutput()));
        if (source is null)
        {
            var generated = RedisAuth.Generated(scope, role, scope.Predecessor);
            return new(Output.CreateSecret(generated)) { GeneratedRole = role };
        }

        var existing = ExistingPassword.Declare(scope, role, source);
        // Mocks of users' tests return no outputs.
        var earlier = existing.Earlier.Apply(values => values ?? "");
        return new(Output.CreateSecret(existing.Current)) { Others = earlier, Source = source };
    }

    /// <summary>Adds the argument PreviousPassword.</summary>
    public UserPassword Accepting(Input<string>? previous) => previous is null ? this : this with
    {
        Others = Output.CreateSecret(Output.Format($"{Others} {previous}")),
        HasPrevious = true,
    };

    public DeclaredLogin Describe(string user, bool isAtSentinels) =>
        new(user, isAtSentinels, GeneratedRole, HasPrevious);
}
