using System.IO.Enumeration;
using Pulumi;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Warnings about arguments that open a deployment to attacks: docs/explanation/security.md.</summary>
internal static class SecurityWarnings
{
    /// <summary>The channel on which Sentinels find one another.</summary>
    private const string Hello = "__sentinel__:hello";

    /// <summary>Directives with their safe value, and what any other value allows.</summary>
    private static readonly (string Name, string Safe, string Risk)[] s_directives =
    [
        ("enable-module-command", "no", "An administrator's password is then enough to run any code in the pod."),
        ("enable-debug-command", "no", "An administrator's password is then enough to crash the server."),
        ("enable-protected-configs", "no", "An administrator's password is then enough to write files in the pod."),
        ("acl-pubsub-default", "resetchannels", "Users may then use channels that their rules don't name."),
    ];

    /// <summary>Adds the warnings that apply to Redis servers in any topology.</summary>
    public static Violations Check(RedisServerArgs args, Violations found)
    {
        OfConfig("", args, found);
        OfIssuer(args.Tls, found);
        var passwords = new PasswordRules(args.AllowWeakPasswords, found);
        passwords.WarnOfServers(args.Password, args.PreviousPassword);
        passwords.WarnOfUsers(nameof(args.Users), args.Users);
        // The shards of a twemproxy pool have the pool's image, and the pool warns about it once.
        if (args is not RedisSentinelArgs { First: not null })
            OfImage("Image", args.Image, found);
        return found;
    }

    public static void OfImage(string field, Input<string>? image, Violations found) =>
        found.Check(image, name => Vulnerabilities.Check(field, name, found));

    public static void OfConfig(string prefix, IRedisServer server, Violations found) => found.Check(
        server.Config, config =>
        {
            foreach (var (name, safe, risk) in s_directives)
            {
                if (config.Any(pair => Is(pair.Key, name) && !Is(pair.Value.Trim(' ', '"', '\''), safe)))
                {
                    found.Add(
                        ArgumentErrors.ProtectionDisabled, $"{prefix}Config",
                        $"The directive \"{name}\" turns a protection of Redis off.", risk);
                }
            }
        });

    public static Violations OfCluster(RedisServerArgs args, Violations found)
    {
        if (args is { NetworkPolicy: false, Tls: null })
        {
            found.Add(
                ArgumentErrors.UnprotectedPorts, "NetworkPolicy", "Any pod can reach the cluster bus.",
                "Without TLS, the cluster bus has no authentication, so any pod could delete all keys.",
                "Set `Tls`, or set `NetworkPolicy` to true.");
        }

        return Check(args, found);
    }

    public static Violations OfSentinelSet(RedisSentinelArgs args, Violations found)
    {
        foreach (var user in args.Users)
        {
            found.Check(user.Rules, rules =>
            {
                if (MayPublishHello(rules))
                    found.Add(ArgumentErrors.UserMayPublishToSentinels, $"Users[\"{user.Name}\"].Rules");
            });
        }

        var passwords = new PasswordRules(args.AllowWeakPasswords, found);
        passwords.Warn(nameof(args.SentinelPassword), args.SentinelPassword, ifEmpty: "see the servers' addresses");
        passwords.WarnOfUsers(nameof(args.SentinelUsers), args.SentinelUsers);
        OfImage("Proxy.Image", args.Proxy?.Image, found);
        return Check(args, found);
    }

    /// <summary>Warns that other pods reach the ports that a ZooKeeper server keeps open for plain text.</summary>
    public static Violations OfEnsemble(ZookeeperEnsembleArgs args, Violations found)
    {
        if (args is { NetworkPolicy: false, Tls.PlainText: false })
        {
            found.Add(
                ArgumentErrors.UnprotectedPorts, "NetworkPolicy", "Any pod can reach the ports 2181, 2888 and 3888.",
                "ZooKeeper keeps accepting plain text on these ports, without a certificate.",
                "Set `NetworkPolicy` to true, or close these ports to other pods in another way.");
        }

        OfIssuer(args.Tls, found);
        OfImage("Image", args.Image, found);
        return found;
    }

    private static void OfIssuer(RedisTlsArgs? tls, Violations found) => found.Check(tls?.IssuerKind, kind =>
    {
        if (kind == "ClusterIssuer")
            found.Add(ArgumentErrors.SharedCa, "Tls.IssuerKind");
    });

    /// <summary>Whether the rules of the user, or those of one of its selectors, allow it.</summary>
    public static bool MayPublishHello(string rules)
    {
        // The first one is the user itself.
        List<(bool Command, bool Channel)> sets = [default];
        var at = 0;
        foreach (var word in UserLines.Words(rules))
        {
            var rule = word;
            if (at == 0 && rule[0] == '(')
            {
                sets.Add(default);
                (at, rule) = (sets.Count - 1, rule[1..]);
            }

            var isLast = at > 0 && rule.EndsWith(')');
            sets[at] = After(isLast ? rule[..^1] : rule, sets[at]);
            at = isLast ? 0 : at;
        }

        return sets.Contains((true, true));
    }

    private static (bool, bool) After(string rule, (bool Command, bool Channel) may) => rule.ToLowerInvariant() switch
    {
        "allcommands" or "+@all" or "+@pubsub" or "+@fast" or "+publish" => (true, may.Channel),
        "nocommands" or "-@all" or "-@pubsub" or "-@fast" or "-publish" => (false, may.Channel),
        "allchannels" => (may.Command, true),
        "resetchannels" => (may.Command, false),
        ['&', ..] => (may.Command, may.Channel || MayMatchHello(rule[1..])),
        _ => may,
    };

    /// <summary>A class such as [a-z], and all after it, counts as matching.</summary>
    private static bool MayMatchHello(string glob) => FileSystemName.MatchesSimpleExpression(
        glob.Split('[') is [var head, _, ..] ? $"{head}*" : glob, Hello, ignoreCase: false);

    private static bool Is(string left, string right) => left.Equals(right, StringComparison.OrdinalIgnoreCase);
}
