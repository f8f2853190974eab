using RedisInfra.Model.Errors;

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
    /// <param name="found">Receives the findings.</param>
    public static void Check(
        string field, IReadOnlyList<RedisUserArgs> users, AclSyntax syntax, PasswordRules passwords, Violations found)
    {
        CheckNames(field, users, found);
        foreach (var user in users)
        {
            var place = $"{field}[\"{user.Name}\"]";
            passwords.Check($"{place}.Password", user.Password);
            passwords.Check($"{place}.PreviousPassword", user.PreviousPassword);
            found.Check(user.Rules, rules => CheckRules($"{place}.Rules", rules, syntax, found));
        }
    }

    private static void CheckNames(string field, IReadOnlyList<RedisUserArgs> users, Violations found)
    {
        foreach (var user in users)
        {
            if (!IsName(user.Name))
            {
                found.AddInvalidName(
                    field, user.Name,
                    $"The name of a user has up to {Naming.MaxLabelLength} letters, digits, hyphens, dots and "
                    + "underscores, and starts with a letter or a digit.");
            }
            else if (user.Name == "default" || user.Name.StartsWith(SystemUser.Prefix, StringComparison.Ordinal))
            {
                found.AddReservedName(field, user.Name);
            }
        }

        found.RequireUnique(field, users.Select(user => user.Name));
        if (users.Count > MaxUsers)
        {
            found.Add(
                ArgumentErrors.OutOfRange, field, $"There are {users.Count} users.",
                $"The pods only have memory for {MaxUsers}.", "Use one user for several applications.");
        }
    }

    private static void CheckRules(string place, string rules, AclSyntax syntax, Violations found)
    {
        if (rules.Length > MaxRulesLength || rules.Any(c => char.IsControl(c) || c is '"' or '\''))
        {
            found.Add(
                ArgumentErrors.InvalidAclRules, place,
                $"The rules have more than {MaxRulesLength} characters, a line break or a quote.",
                remedy: "Write the rules on one line, without quotes.");
            return;
        }

        var words = UserLines.Words(rules);
        if (words.Length == 0)
            found.AddMissing(place, "A user without ACL rules has no permissions.", "Add rules.");
        CheckWords(place, words, syntax, found);
    }

    private static void CheckWords(string place, string[] words, AclSyntax syntax, Violations found)
    {
        var isInSelector = false;
        List<string> open = [], wrong = [], late = [], ofUser = [], ofSelector = [];
        foreach (var word in words)
        {
            var rule = word;
            if (!isInSelector && rule[0] == '(')
                (isInSelector, rule, ofSelector) = (true, rule[1..], []);
            var isLast = isInSelector && rule.EndsWith(')');
            if (isLast)
                rule = rule[..^1];
            var earlier = isInSelector ? ofSelector : ofUser;
            if (IsAboutPasswords(rule))
                open.Add(Shown(rule));
            else if (syntax.Accepts(rule, isInSelector))
                (IsLate(rule, earlier) ? late : earlier).Add(rule);
            else if (syntax.Nearest(rule, isInSelector) is { } near)
                AddMisspelled(place, word, near, syntax, found);
            else
                wrong.Add(word);
            isInSelector &= !isLast;
        }

        if (open.Count > 0)
        {
            found.Add(
                ArgumentErrors.PasswordInAclRules, place,
                $"The rules contain {string.Join(", ", open.Distinct(StringComparer.Ordinal))}.");
        }

        if (wrong.Count > 0)
        {
            found.Add(
                ArgumentErrors.InvalidAclRules, place,
                $"{syntax.Server} doesn't know these ACL rules, or they permit nothing: {Quoted(wrong)}.");
        }

        if (late.Count > 0)
        {
            found.Add(
                ArgumentErrors.InvalidAclRules, place,
                $"{syntax.Server} doesn't accept {Quoted(late)} after a rule for all keys or channels.",
                remedy: "Remove one of the two rules.");
        }

        if (isInSelector)
            found.Add(ArgumentErrors.InvalidAclRules, place, "A selector isn't closed.", remedy: "Add the \")\".");
    }

    private static void AddMisspelled(string place, string word, string near, AclSyntax syntax, Violations found) =>
        found.Add(
            ArgumentErrors.InvalidAclRules, place, $"{syntax.Server} has no ACL rule \"{word}\".",
            remedy: $"Did you mean \"{near}\"?");

    private static string Quoted(IEnumerable<string> words) =>
        $"\"{string.Join("\", \"", words.Distinct(StringComparer.Ordinal))}\"";

    /// <summary>Whether a pattern follows a rule for all keys or channels, which Redis refuses.</summary>
    private static bool IsLate(string rule, List<string> earlier)
    {
        if (rule is "~*" or "&*" or not ['~' or '%' or '&', ..])
            return false;
        string[] all = rule[0] == '&' ? ["&*", "allchannels"] : ["~*", "allkeys"];
        var reset = rule[0] == '&' ? "resetchannels" : "resetkeys";
        var last = earlier.FindLast(one => Is(one, reset) || all.Any(any => Is(one, any)));
        return last is not null && !Is(last, reset);

        static bool Is(string left, string right) => left.Equals(right, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The rule for the message, without a password.</summary>
    private static string Shown(string rule) =>
        s_openWords.Contains(rule) ? $"\"{rule}\"" : $"a word with \"{rule[0]}\"";

    private static bool IsName(string name) =>
        name.Length is > 0 and <= Naming.MaxLabelLength && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_');

    private static bool IsAboutPasswords(string rule) =>
        rule is ['>' or '<' or '#' or '!', ..] || s_openWords.Contains(rule);
}
