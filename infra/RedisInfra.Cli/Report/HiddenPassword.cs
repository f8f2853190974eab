using System.Text.RegularExpressions;
using RedisInfra.Contract.Security;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Report;

/// <summary>
/// Removes a password from the files of a report. A weak password such as "redis" or "6379" is also a part of many
/// names, so it is only removed where it is a word of its own in a log or a sentence.
/// </summary>
internal sealed partial class HiddenPassword
{
    /// <summary>A shorter password can be a part of other text by chance, whatever its characters are.</summary>
    private const int MinDistinctLength = 8;

    /// <summary>No name continues to the left. An escaped character ends in a letter or a digit, too.</summary>
    private const string WordStart = @"(?<=^|[^\w./-]|\\u\w{4}|\\[nrt]|%\w{2})";

    /// <summary>No name continues to the right, as in "redis-0" or "redis.conf".</summary>
    private const string WordEnd = @"(?![\w/-]|\.\w)";

    private readonly Regex _pattern;

    public HiddenPassword(string password)
    {
        var mayBeWord = password.Length < PasswordText.MinLength && password.All(char.IsAsciiLetter);
        MayBeCommon = mayBeWord || password.Length < MinDistinctLength;
        var anywhere = SecretText.Pattern(password);
        _pattern = MayBeCommon ? new Regex($"{WordStart}{anywhere}{WordEnd}", anywhere.Options) : anywhere;
    }

    /// <summary>Whether other text may have the same word, so that its gaps give the password away.</summary>
    public bool MayBeCommon { get; }

    public string RemoveFrom(string text, bool isJson)
    {
        if (MayBeCommon && isJson)
            return JsonString().Replace(text, found => found.Value.Contains(' ') ? Remove(found.Value) : found.Value);
        return Remove(text);
    }

    private string Remove(string text) => _pattern.Replace(text, SecretText.Mark);

    [GeneratedRegex(@"""(?:[^""\\]|\\.)*""")]
    private static partial Regex JsonString();
}
