namespace RedisInfra.Components;

/// <summary>Warnings about arguments that open a Sentinel set to attacks: docs/explanation/security.md.</summary>
internal static class SentinelSecurity
{
    public static Violations WarnOfAttacks(RedisSentinelArgs args, Violations violations)
    {
        var passwords = new PasswordRules(args.AllowWeakPasswords, violations);
        passwords.Warn(nameof(args.SentinelPassword), args.SentinelPassword, ifEmpty: "see the servers' addresses");
        passwords.WarnOfUsers(nameof(args.SentinelUsers), args.SentinelUsers);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy?.Image, violations);
        // The shards of a twemproxy pool have the pool's image, and the pool warns about that image once.
        return SecurityWarnings.Check(args, violations, checksImage: args.Pool is null);
    }
}
