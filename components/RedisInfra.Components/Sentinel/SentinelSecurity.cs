using System.IO.Enumeration;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Warnings about arguments that open a Sentinel set to attacks: docs/explanation/security.md.</summary>
internal static class SentinelSecurity
{
    /// <summary>The channel on which Sentinels find one another.</summary>
    private const string HelloChannel = "__sentinel__:hello";

    public static Violations WarnOfAttacks(RedisSentinelArgs args, Violations violations)
    {
        foreach (var user in args.Users)
        {
            violations.Check(user.Rules, rules =>
            {
                if (MayPublishHello(rules))
                    violations.Add(ArgumentErrors.UserMayPublishToSentinels, $"Users[\"{user.Name}\"].Rules");
            });
        }

        var passwords = new PasswordRules(args.AllowWeakPasswords, violations);
        passwords.Warn(nameof(args.SentinelPassword), args.SentinelPassword, ifEmpty: "see the servers' addresses");
        passwords.WarnOfUsers(nameof(args.SentinelUsers), args.SentinelUsers);
        SecurityWarnings.OfImage("Proxy.Image", args.Proxy?.Image, violations);
        // The shards of a twemproxy pool have the pool's image, and the pool warns about that image once.
        return SecurityWarnings.Check(args, violations, checksImage: args.Pool is null);
    }

    /// <summary>Whether a user's own ACL rules, or one of its selectors, allow publishing to the Sentinels.</summary>
    public static bool MayPublishHello(string rules)
    {
        var user = new Permissions();
        List<Permissions> selectors = [];
        var current = user;
        foreach (var word in UserLines.Words(rules))
        {
            var rule = word;
            var opensSelector = current == user && rule[0] == '(';
            if (opensSelector)
            {
                current = new Permissions();
                selectors.Add(current);
                rule = rule[1..];
            }

            var closesSelector = current != user && rule.EndsWith(')');
            current.Apply(closesSelector ? rule[..^1] : rule);
            if (closesSelector)
                current = user;
        }

        return user.MayPublish || selectors.Any(selector => selector.MayPublish);
    }

    /// <summary>
    /// Whether a channel pattern may match the Sentinels' channel. A character class such as [a-z], and everything
    /// after it, counts as matching.
    /// </summary>
    private static bool MayMatchHello(string glob)
    {
        var classStart = glob.IndexOf('[');
        var simpleGlob = classStart < 0 ? glob : $"{glob[..classStart]}*";
        return FileSystemName.MatchesSimpleExpression(simpleGlob, HelloChannel, ignoreCase: false);
    }

    /// <summary>
    /// What the rules so far allow a user or a selector. Publishing needs permission for both the command and the
    /// channel.
    /// </summary>
    private sealed class Permissions
    {
        private bool _hasCommand;
        private bool _hasChannel;

        public bool MayPublish => _hasCommand && _hasChannel;

        public void Apply(string rule)
        {
            switch (rule.ToLowerInvariant())
            {
                case "allcommands" or "+@all" or "+@pubsub" or "+@fast" or "+publish":
                    _hasCommand = true;
                    break;
                case "nocommands" or "-@all" or "-@pubsub" or "-@fast" or "-publish":
                    _hasCommand = false;
                    break;
                case "allchannels":
                    _hasChannel = true;
                    break;
                case "resetchannels":
                    _hasChannel = false;
                    break;
                case ['&', ..]:
                    _hasChannel = _hasChannel || MayMatchHello(rule[1..]);
                    break;
            }
        }
    }
}
