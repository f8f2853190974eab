using System.Text;
using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Connect;

/// <summary>Splits a line into the words of a command, with the quotes of redis-cli.</summary>
internal static partial class CommandText
{
    /// <summary>The words; null if a quote isn't closed, or stands inside of a word.</summary>
    public static List<byte[]>? Split(byte[] line) =>
        Line().Match(Encoding.Latin1.GetString(line)) is { Success: true } match
            ? [.. match.Groups["word"].Captures.Select(word => Encoding.Latin1.GetBytes(Unquote(word.Value)))]
            : null;

    private static string Unquote(string word) => word[0] switch
    {
        '\'' => word[1..^1].Replace(@"\'", "'", StringComparison.Ordinal),
        '"' => Escape().Replace(word[1..^1], escape => escape.Value switch
        {
            [_, 'x', _, _] => $"{(char)Convert.ToByte(escape.Value[2..], 16)}",
            @"\n" => "\n",
            @"\r" => "\r",
            @"\t" => "\t",
            @"\a" => "\a",
            @"\b" => "\b",
            var other => other[1..],
        }),
        _ => word,
    };

    [GeneratedRegex("""^[ \t]*(?>(?<word>"(?>\\.|[^"\\])*"|'(?>\\'|[^'])*'|[^ \t"']+)(?:[ \t]+|$))*$""")]
    private static partial Regex Line();

    [GeneratedRegex(@"\\(?:x[0-9a-fA-F]{2}|.)")]
    private static partial Regex Escape();
}
