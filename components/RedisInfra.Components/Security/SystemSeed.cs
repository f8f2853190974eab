using Pulumi;

namespace RedisInfra.Components;

/// <summary>The random secret from which the passwords of a component's own users are derived.</summary>
internal sealed record SystemSeed(Output<string> Secret)
{
    private const int Length = 64;
    private const int RevisionLength = 16;

    /// <summary>
    /// Each revision has a resource of its own, instead of replacing one resource. Pulumi deletes the old resource only
    /// at the end of a successful update, so a failed change can be rolled back to the passwords that the pods still
    /// have.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="revision">The declared revision; null for none.</param>
    public static SystemSeed Create(ComponentScope scope, string? revision)
    {
        var role = string.IsNullOrEmpty(revision) ? "own" : $"own-{Naming.Digest(revision, RevisionLength)}";
        return new SystemSeed(Output.CreateSecret(RedisAuth.Generated(scope, role)));
    }

    /// <summary>A string that differs between deployments and revisions, and reveals nothing.</summary>
    public Output<string> Deployment => Secret.Apply(secret => Naming.Digest($"deployment\n{secret}", Length));

    public Output<string> PasswordOf(SystemUser user) =>
        Secret.Apply(secret => Naming.Digest($"{user.Name}\n{secret}", Length));
}
