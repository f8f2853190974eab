using Pulumi;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Warnings about arguments that open a deployment to attacks: docs/explanation/security.md.</summary>
internal static class SecurityWarnings
{
    /// <summary>Directives with their safe value, and what any other value allows.</summary>
    private static readonly (string Name, string Safe, string Risk)[] s_directives =
    [
        ("enable-module-command", "no", "An administrator's password is then enough to run any code in the pod."),
        ("enable-debug-command", "no", "An administrator's password is then enough to crash the server."),
        ("enable-protected-configs", "no", "An administrator's password is then enough to write files in the pod."),
    ];

    /// <summary>Adds the warnings that apply to Redis servers in any topology.</summary>
    public static Violations Check(RedisComponentArgs args, Violations violations, bool checksImage = true)
    {
        OfConfig(args.Servers[0], violations);
        OfIssuer((args as RedisTopologyArgs)?.Tls, violations);
        var passwords = new PasswordRules(args.AllowWeakPasswords, violations);
        passwords.WarnOfServers(args.Password, args.PreviousPassword);
        passwords.WarnOfUsers(nameof(args.Users), args.Users);
        UserRules.Warn(nameof(args.Users), args.Users, violations);
        if (checksImage)
            OfImage("Image", args.Image, violations);
        return violations;
    }

    public static void OfImage(string field, Input<string>? image, Violations violations) =>
        violations.Check(image, name => ImageVersions.Check(field, name, violations));

    public static void OfConfig(IRedisServer server, Violations violations)
    {
        foreach (var (name, safe, risk) in s_directives)
        {
            DirectiveRules.CheckIfDeclared(server, name, violations, directive =>
            {
                if (directive.PlainValue != safe)
                {
                    violations.Add(
                        ArgumentErrors.ProtectionDisabled, directive.Argument,
                        $"The directive \"{name}\" turns a protection of Redis off.", risk);
                }
            });
        }
    }

    public static void OfIssuer(RedisTlsArgs? tls, Violations violations) => violations.Check(tls?.IssuerKind, kind =>
    {
        if (kind == "ClusterIssuer")
            violations.Add(ArgumentErrors.SharedCa, "Tls.IssuerKind");
    });
}
