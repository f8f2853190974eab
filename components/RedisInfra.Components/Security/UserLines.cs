using RedisInfra.Contract.Security;

namespace RedisInfra.Components;

/// <summary>
/// Creates the lines of redis.conf for ACL users. They contain digests of the passwords. Each user has only the
/// permissions of its line.
/// </summary>
internal static class UserLines
{
    /// <param name="name">The name of the user.</param>
    /// <param name="rules">Its permissions, as rules of ACL SETUSER.</param>
    /// <param name="passwords">Its passwords. Empty ones are left out.</param>
    public static string Format(string name, string rules, params IEnumerable<string> passwords)
    {
        var digests = passwords.Where(password => !string.IsNullOrEmpty(password)).Distinct(StringComparer.Ordinal)
            .Select(PasswordText.ToAclWord);
        return $"user {name} reset on {string.Join(' ', digests.Concat(Words(rules)))}\n";
    }

    /// <summary>The line of a user that needs no password.</summary>
    public static string Open(string name, string rules) =>
        $"user {name} reset on {PasswordText.NoPassword} {rules}\n";

    /// <summary>The line of a user that can't log in.</summary>
    public static string Off(string name) => $"user {name} reset off\n";

    /// <summary>The words of a user's rules.</summary>
    public static string[] Words(string rules) => rules.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
