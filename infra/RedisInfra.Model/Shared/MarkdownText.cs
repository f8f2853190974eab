using System.Text.RegularExpressions;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Shared;

/// <summary>
/// Prepares a message for a pull request. A message can quote what a client has chosen, and more people read a pull
/// request than may read the data.
/// </summary>
public static partial class MarkdownText
{
    /// <summary>
    /// Leaves out the names of keys, and shows each word as code unless it is known to be plain. A backslash wouldn't
    /// do, because GitHub looks for mentions and addresses after it has removed the backslashes.
    /// </summary>
    public static string Escape(string message)
    {
        var text = Token().Replace(KeyText.Hide(message.Trim()), token => Format(token.Value));
        return text.Replace("|", @"\|", StringComparison.Ordinal).ReplaceLineEndings("<br>");
    }

    private static string Format(string token)
    {
        if (PlainWord().IsMatch(token) && !LinkStart().IsMatch(token))
            return token.Replace("~", @"\~", StringComparison.Ordinal);

        var isSafe = CodeSpan().IsMatch(token) || Docs.IsLink(token.TrimEnd('.', ',', ';'));
        return isSafe ? token : $"`{token.Replace('`', '\'')}`";
    }

    /// <summary>A word, which includes the spaces between a pair of backticks.</summary>
    [GeneratedRegex(@"(?:`[^`\r\n]+`|\S)+")]
    private static partial Regex Token();

    [GeneratedRegex("""\A[A-Za-z0-9.,;:?'"%()=/+|>~…-]+\z""")]
    private static partial Regex PlainWord();

    [GeneratedRegex(@"://|www\.|gh-\d", RegexOptions.IgnoreCase)]
    private static partial Regex LinkStart();

    [GeneratedRegex(@"\A\(?`[^`]+`[.,;:)]*\z")]
    private static partial Regex CodeSpan();
}
