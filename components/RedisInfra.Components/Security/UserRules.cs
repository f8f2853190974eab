using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisUserArgs"/>.</summary>
internal static class UserRules
{
    /// <summary>
    /// The maximum number of users. All are in a file in a memory volume of 1 MiB, and Sentinel writes a second copy of
    /// it.
    /// </summary>
    private const int MaxUsers = 100;

    private const int MaxRulesLength = 1000;

    /// <summary>Rules that remove passwords or make them unnecessary.</summary>
    private static readonly HashSet<string> s_openWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "nopass", "resetpass", "reset",
    };

    /// <param name="field">The name of the argument.</param>
    /// <param name="users">Its value.</param>
    /// <param name="syntax">The rules that the servers accept.</param>
    /// <param name="passwords">The rules for their passwords.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void Check(
        string field, IReadOnlyList<RedisUserArgs> users, AclSyntax syntax, PasswordRules passwords,
        Violations violations)
    {
        CheckNames(field, users, violations);
        foreach (var user in users)
        {
            var argument = $"{field}[\"{user.Name}\"]";
            CheckSourceOfPassword(argument, user, violations);
            passwords.Check($"{argument}.Password", user.Password);
            passwords.Check($"{argument}.PreviousPassword", user.PreviousPassword);
            violations.Check(user.Rules, rules => CheckRules($"{argument}.Rules", rules, syntax, violations));
        }
    }

    /// <summary>Warns about users of servers whose transactions would be applied although they seem to fail.</summary>
    public static void Warn(string field, IEnumerable<RedisUserArgs> users, Violations violations)
    {
        foreach (var user in users)
        {
            violations.Check(user.Rules, rules =>
            {
                if (CommandPermissions.Parse(rules).AllowsWritesWithoutTransactions)
                    violations.Add(ArgumentErrors.NoTransactions, $"{field}[\"{user.Name}\"].Rules");
            });
        }
    }

    private static void CheckSourceOfPassword(string argument, RedisUserArgs user, Violations violations)
    {
        var hasOnlyRules = user is { Password: null, PasswordSecret: null, PreviousPassword: null };
        if (user.Name == AclUser.Default && !hasOnlyRules)
        {
            violations.Add(
                ArgumentErrors.Conflict, argument, "The entry of the default user can only have `Rules`.",
                remedy: "Set its password in the `Password` or `PasswordSecret` of the deployment.");
        }
        else if (user is { Password: not null, PasswordSecret: not null })
        {
            violations.AddConflict($"{argument}.PasswordSecret", "`Password` is set", "A user has only one password.");
        }
    }

    private static void CheckNames(string field, IReadOnlyList<RedisUserArgs> users, Violations violations)
    {
        foreach (var user in users)
        {
            if (!IsName(user.Name))
            {
                violations.AddInvalidName(
                    field, user.Name,
                    $"The name of a user has up to {Naming.MaxLabelLength} letters, digits, hyphens, dots and "
                    + "underscores, and starts with a letter or a digit.");
            }
            else if (user.Name.StartsWith(SystemUser.Prefix, StringComparison.Ordinal))
            {
                violations.AddReservedName(field, user.Name);
            }
        }

        violations.RequireUnique(field, users.Select(user => user.Name));
        if (users.Count > MaxUsers)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, field, $"There are {users.Count} users.",
                $"The pods only have memory for {MaxUsers}.", "Use one user for several applications.");
        }
    }

    private static void CheckRules(string argument, string rules, AclSyntax syntax, Violations violations)
    {
        if (rules.Length > MaxRulesLength || rules.Any(c => char.IsControl(c) || c is '"' or '\''))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument,
                $"The rules have more than {MaxRulesLength} characters, a line break or a quote.",
                remedy: "Write the rules on one line, without quotes.");
            return;
        }

        var words = UserLines.Words(rules);
        if (words.Length == 0)
        {
            violations.AddMissing(
                argument, "A user with empty ACL rules has no permissions.",
                "Add rules, or leave `Rules` out to get the default.");
        }

        CheckWords(argument, words, syntax, violations);
    }

    private static void CheckWords(string argument, string[] words, AclSyntax syntax, Violations violations)
    {
        var isInSelector = false;
        List<string> aboutPasswords = [];
        List<string> unknown = [];
        List<string> late = [];
        List<string> userRules = [];
        List<string> selectorRules = [];
        foreach (var word in words)
        {
            var rule = word;
            if (!isInSelector && rule[0] == '(')
            {
                isInSelector = true;
                selectorRules = [];
                rule = rule[1..];
            }

            var closesSelector = isInSelector && rule.EndsWith(')');
            if (closesSelector)
                rule = rule[..^1];
            var earlier = isInSelector ? selectorRules : userRules;
            var isAccepted = syntax.Accepts(rule, isInSelector);
            if (IsAboutPasswords(rule))
                aboutPasswords.Add(FormatWithoutPassword(rule));
            else if (isAccepted && FollowsWildcard(rule, earlier))
                late.Add(rule);
            else if (isAccepted)
                earlier.Add(rule);
            else if (syntax.Nearest(rule, isInSelector) is { } near)
                AddMisspelled(argument, word, near, syntax, violations);
            else
                unknown.Add(word);
            if (closesSelector)
                isInSelector = false;
        }

        if (aboutPasswords.Count > 0)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument,
                $"The rules contain {string.Join(", ", aboutPasswords.Distinct(StringComparer.Ordinal))}.",
                cause: "Every user needs a password, and passwords are only stored in Secrets.",
                remedy: "Remove these rules. Set the user's `Password`, or leave it out to generate one.");
        }

        if (unknown.Count > 0)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument,
                $"{syntax.Server} doesn't know these ACL rules, or they permit nothing: {Quoted(unknown)}.",
                remedy: "Write rules such as +ping, -@dangerous, +client|setname, ~key:*, %R~key:*, &channel:* or "
                    + "(+@read ~other:*), on one line and without quotes.");
        }

        if (late.Count > 0)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument,
                $"{syntax.Server} doesn't accept {Quoted(late)} after a rule for all keys or channels.",
                remedy: "Remove one of the two rules.");
        }

        if (isInSelector)
        {
            violations.Add(
                ArgumentErrors.InvalidValue, argument, "A selector isn't closed.", remedy: "Add the \")\".");
        }
    }

    private static void AddMisspelled(
        string argument, string word, string near, AclSyntax syntax, Violations violations) =>
        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"{syntax.Server} has no ACL rule \"{word}\".",
            remedy: $"Did you mean \"{near}\"?");

    private static string Quoted(IEnumerable<string> words) =>
        $"\"{string.Join("\", \"", words.Distinct(StringComparer.Ordinal))}\"";

    /// <summary>Whether a pattern follows a rule for all keys or channels, which Redis refuses.</summary>
    private static bool FollowsWildcard(string rule, List<string> earlier)
    {
        if (rule is "~*" or "&*" or not ['~' or '%' or '&', ..])
            return false;
        string[] wildcards = rule[0] == '&' ? ["&*", "allchannels"] : ["~*", "allkeys"];
        var reset = rule[0] == '&' ? "resetchannels" : "resetkeys";
        var last = earlier.FindLast(other => Is(other, reset) || wildcards.Any(wildcard => Is(other, wildcard)));
        return last is not null && !Is(last, reset);

        static bool Is(string left, string right) => left.Equals(right, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The rule as a message shows it, without any password that it contains.</summary>
    private static string FormatWithoutPassword(string rule) =>
        s_openWords.Contains(rule) ? $"\"{rule}\"" : $"a word with \"{rule[0]}\"";

    private static bool IsName(string name) =>
        name.Length is > 0 and <= Naming.MaxLabelLength && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_');

    private static bool IsAboutPasswords(string rule) =>
        rule is ['>' or '<' or '#' or '!', ..] || s_openWords.Contains(rule);
}
