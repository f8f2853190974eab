using System.Text.RegularExpressions;

namespace RedisInfra.Model.Shared;

/// <summary>
/// Finds secrets in the output of other programs, which may quote them as JSON, YAML, shells or URLs do.
/// </summary>
public static class SecretText
{
    /// <summary>The text that is shown in place of a secret.</summary>
    public const string Mark = "[secret]";

    /// <summary>A pattern for all notations of a secret.</summary>
    public static Regex Pattern(string secret) =>
        new(string.Concat(secret.Select(Pattern)), RegexOptions.CultureInvariant);

    private static string Pattern(char c)
    {
        if (char.IsAsciiLetterOrDigit(c))
            return c.ToString();
        // A string that was quoted more than once has several backslashes before an escaped character.
        var line = c == '\n' ? @"|\\+n" : "";
        return $@"(?:\\*{Regex.Escape(c.ToString())}|\\+u(?i:{(int)c:x4})|%(?i:{(int)c:x2}){line})";
    }
}
