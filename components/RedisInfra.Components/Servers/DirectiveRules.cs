using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>
/// The rules for Config and UnsupportedConfig. They only differ in that Config needs <see cref="KnownDirectives"/>.
/// </summary>
internal static class DirectiveRules
{
    public static void Check(IRedisServer server, BackupTopology topology, Violations violations) =>
        violations.Check<IReadOnlyList<DeclaredDirective>>(DeclaredDirective.AllOf(server), all =>
        {
            foreach (var directive in all)
                CheckEntry(directive, topology, violations);
            CheckRepeats(all, violations);
            CheckReplicationTimeout(all, violations);
        });

    /// <summary>Applies a further rule to a directive if it is declared, in either argument and by any name.</summary>
    public static void CheckIfDeclared(
        IRedisServer server, string name, Violations violations, Action<DeclaredDirective> rule) =>
        violations.Check<IReadOnlyList<DeclaredDirective>>(DeclaredDirective.AllOf(server), all =>
        {
            foreach (var directive in all.Where(directive => directive.Name == name))
                rule(directive);
        });

    private static void CheckEntry(DeclaredDirective directive, BackupTopology topology, Violations violations)
    {
        var (argument, key, _) = directive;
        if (!IsOneWord(key))
        {
            violations.AddInvalidName(
                argument, key, "A directive is one word of letters, digits, dots and hyphens.",
                "Use the name from redis.conf.");
        }
        else if (RefusedDirectives.Find(directive.Name, topology) is { } refusal)
        {
            refusal.Report(argument, key, violations);
        }
        else if (directive.PlainValue is null)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, $"{argument}[\"{key}\"]",
                "The value is empty, has several lines or a control character, or has an unbalanced quote.",
                remedy: "Write the value on one line. Write two quotes, \"\", for an empty value.");
        }
        else if (RefusedDirectives.SafeValuesOf(directive.Name) is { } safe && !safe.Allows(directive))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument, $"The directive \"{key}\" can only be {safe.Text}.", safe.Cause,
                DirectiveRefusal.LeaveOut);
        }
        else if (!directive.IsUnsupported && !KnownDirectives.Contains(directive.Name))
        {
            ReportUnknown(directive, violations);
        }
    }

    /// <summary>Valkey puts a dot between the name of a module and its directive.</summary>
    private static bool IsOneWord(string key) =>
        key.Length > 0 && key.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.');

    private static void ReportUnknown(DeclaredDirective directive, Violations violations)
    {
        var meant = Spelling.Nearest(directive.Name, KnownDirectives.Names.Concat(RefusedDirectives.CommonNames));
        var suggestion = meant is null ? "" : $"Did you mean \"{meant}\"? ";
        violations.Add(
            ArgumentErrors.UnsupportedSetting, directive.Argument,
            $"The directive \"{directive.Key}\" isn't among those that are tested to keep all keys.",
            remedy: $"{suggestion}To use \"{directive.Key}\" at your own risk, move it to `Server.UnsupportedConfig`: "
                + "see docs/reference/directives.md.");
    }

    private static void CheckRepeats(IReadOnlyList<DeclaredDirective> all, Violations violations)
    {
        foreach (var same in all.GroupBy(directive => directive.Name).Where(same => same.Count() > 1))
        {
            violations.Add(
                ArgumentErrors.Duplicate, same.Last().Argument,
                $"The directive \"{same.Key}\" is declared {same.Count()} times, as {string.Join(" and ", same)}.",
                remedy: "Keep one of these entries in `Server.Config` and `Server.UnsupportedConfig`.");
        }
    }

    /// <summary>See the comment on repl-timeout in redis.conf.</summary>
    private static void CheckReplicationTimeout(IReadOnlyList<DeclaredDirective> all, Violations violations)
    {
        var timeout = all.FirstOrDefault(directive => directive.Name == ReplicaLink.TimeoutSetting);
        var ping = all.FirstOrDefault(directive => directive.Name == ReplicaLink.PingSetting);
        var timeoutSeconds = timeout?.Number ?? ReplicaLink.DefaultTimeoutSeconds;
        var pingSeconds = ping?.Number ?? ReplicaLink.DefaultPingSeconds;
        if (timeoutSeconds > pingSeconds)
            return;
        violations.Add(
            ArgumentErrors.Conflict, (timeout ?? ping)?.Argument,
            $"The directive \"{ReplicaLink.TimeoutSetting}\" is {timeoutSeconds}, but \"{ReplicaLink.PingSetting}\" is "
                + $"{pingSeconds}.",
            cause: "Replicas would drop their link whenever the master has no writes.",
            remedy: "Make the timeout longer than the period.");
    }
}
