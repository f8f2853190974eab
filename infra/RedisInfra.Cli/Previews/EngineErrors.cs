using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>The errors of a preview or an update: each once, and without the words that Pulumi adds.</summary>
internal static partial class EngineErrors
{
    /// <summary>The errors among the messages, each with a line break; "" if there are none.</summary>
    public static string Format(IEnumerable<PreviewMessage> messages) =>
        string.Concat(In(messages).Select(error => $"{error}\n"));

    /// <summary>The errors among the messages, each beginning with "error: ".</summary>
    public static IEnumerable<string> In(IEnumerable<PreviewMessage> messages)
    {
        var errors = messages.Where(message => message.IsError).ToList();
        var causes = errors.Where(error => error.Details.Count > 0 || !Echo().IsMatch(error.Text)).ToList();
        var texts = (causes.Count > 0 ? causes : errors).Select(TextOf).SelectMany(ErrorText.Split).Distinct();
        return Excerpt.MergeTexts(texts, Others);

        static string Others(int count) => $"\n  and {Amounts.Count(count, "more error")} like this";
    }

    /// <summary>An error with a code names its place. Any other error needs the name of its resource.</summary>
    private static string TextOf(PreviewMessage error)
    {
        var text = Preamble().Replace(string.Join('\n', error.Lines), "");
        text = BulletBeforeCode().Replace(text, "");
        var needsPlace = !Code().IsMatch(text) && error.IsAboutResource;
        return needsPlace ? $"{PlannedStep.TitleOf(error.Urn)}: {text}" : text;
    }

    /// <summary>An error that only says that there was another one.</summary>
    [GeneratedRegex("^(preview|update) failed$")]
    private static partial Regex Echo();

    /// <summary>A property and its value are only left out before an error that names its place.</summary>
    [GeneratedRegex("""
        \A( Preview\ failed:\s
          | 1\ error\ occurred:\s+\*\s
          | \d+\ errors\ occurred:\n
          | \S+\ resource\ '[^']*'\ has\ a\ problem:\s
          | \S+\ resource\ '[^']*':\ property\ .*?\ has\ a\ problem:\s(?=RI\d{4})
          )+
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Preamble();

    [GeneratedRegex(@"^\t\* (?=RI\d{4} )", RegexOptions.Multiline)]
    private static partial Regex BulletBeforeCode();

    [GeneratedRegex(@"^RI\d{4} ")]
    private static partial Regex Code();
}
