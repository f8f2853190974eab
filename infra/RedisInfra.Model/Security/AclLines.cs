using RedisInfra.Contract.Pods;
using static RedisInfra.Contract.Security.PasswordText;

namespace RedisInfra.Model.Security;

/// <summary>Lines of redis.conf for ACL users: "user NAME reset on #DIGEST RULES", or "user NAME reset off".</summary>
public static class AclLines
{
    /// <summary>
    /// Merges old and new ACL lines for a transition: each user gets the new rules, and both the old and the new
    /// passwords. A user who is disabled or removed keeps the old line.
    /// </summary>
    public static string Both(string old, string desired)
    {
        var before = Read(old);
        var lines = new List<string[]>();
        foreach (var (name, line) in Read(desired))
            lines.Add(before.Remove(name, out var former) ? Both(former, line) : line);
        return Text(lines.Concat(before.Values));
    }

    /// <summary>
    /// The users of applications that lose a password, each with whether that is its current password, which is the
    /// first in the old line.
    /// </summary>
    public static IEnumerable<(string User, bool IsCurrent)> LockedOut(string old, string desired)
    {
        var after = Read(desired);
        foreach (var (name, line) in Read(old))
        {
            var accepted = after.GetValueOrDefault(name, []);
            if (name.StartsWith(PodLayout.SystemUserPrefix, StringComparison.Ordinal) || accepted.Contains(NoPassword))
                continue;
            var passwords = Array.FindAll(line, IsAclWord);
            if (passwords.Except(accepted).Any())
                yield return (name, IsCurrent: !accepted.Contains(passwords[0]));
        }
    }

    /// <summary>Whether this is the password of a user that applications get.</summary>
    public static bool IsCurrentPassword(string lines, string user, string password) =>
        Read(lines).GetValueOrDefault(user, []).FirstOrDefault(IsAclWord) == ToAclWord(password);

    /// <summary>The lines whose rules are new, without passwords.</summary>
    public static string NewRules(string old, string desired)
    {
        var before = Read(old);
        List<IEnumerable<string>> lines = [];
        foreach (var (name, line) in Read(desired))
        {
            var rules = WithoutPasswords(line);
            var isUnchanged = before.TryGetValue(name, out var former) && rules.SequenceEqual(WithoutPasswords(former));
            if (!isUnchanged)
                lines.Add(rules);
        }

        return Text(lines);
    }

    /// <summary>
    /// Merges the two lines of one user. A line with nopass accepts everybody, and adding a digest would undo that. So
    /// a new line with nopass is used as it is. An old line with nopass is kept as it is, because it has fewer
    /// permissions than the new line.
    /// </summary>
    private static string[] Both(string[] old, string[] desired) => desired switch
    {
        _ when desired.Contains(NoPassword) => desired,
        ["user", _, "reset", "on", .. var rest] when !old.Contains(NoPassword) =>
            [.. desired[..^rest.Length], .. old.Where(IsAclWord).Except(desired), .. rest],
        _ => old,
    };

    private static IEnumerable<string> WithoutPasswords(string[] line) => line.Where(word => !IsAclWord(word));

    private static string Text(IEnumerable<IEnumerable<string>> lines) =>
        string.Concat(lines.Select(line => string.Join(' ', line) + "\n"));

    /// <summary>The words of each line by the user's name, in their order.</summary>
    private static OrderedDictionary<string, string[]> Read(string text)
    {
        var lines = new OrderedDictionary<string, string[]>(StringComparer.Ordinal);
        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.Split(' ') is ["user", var name, ..] words)
                lines[name] = words;
        }

        return lines;
    }
}
