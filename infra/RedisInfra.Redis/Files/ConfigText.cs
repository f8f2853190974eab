using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>Reads and writes the lines of redis.conf.</summary>
public static class ConfigText
{
    /// <summary>The words of each line that is neither empty nor a comment.</summary>
    public static IEnumerable<string[]> Lines(string text) =>
        from line in text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        where line[0] != '#'
        select Words(line);

    /// <summary>The value of each directive by its name, as CONFIG SET takes it. Later lines win.</summary>
    public static Dictionary<string, string> Settings(string text)
    {
        var settings = new Dictionary<string, string>();
        foreach (var words in Lines(text))
            settings[words[0].ToLowerInvariant()] = string.Join(' ', words[1..]);
        return settings;
    }

    /// <summary>A text as one word.</summary>
    public static string Quote(string value) => $"\"{value.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";

    /// <summary>Splits a line as Redis does: a word may be in double quotes with escapes, or in single ones.</summary>
    /// <exception cref="FormatException">Redis wouldn't start with this line.</exception>
    private static string[] Words(string line)
    {
        var words = new List<string>();
        for (var at = 0; at < line.Length; at++)
        {
            if (char.IsWhiteSpace(line[at]))
                continue;
            var word = new StringBuilder();
            for (; at < line.Length && !char.IsWhiteSpace(line[at]); at++)
            {
                if (line[at] is '"' or '\'')
                    at = AppendQuoted(word, line, at);
                else
                    word.Append(line[at]);
            }

            words.Add(word.ToString());
        }

        return [.. words];
    }

    /// <returns>The place of the closing quote.</returns>
    private static int AppendQuoted(StringBuilder word, string line, int opening)
    {
        var quote = line[opening];
        var at = opening + 1;
        for (; at < line.Length && line[at] != quote; at++)
        {
            var (character, length) = (quote, line[at..]) switch
            {
                ('"', ['\\', 'x', var high, var low, ..]) when char.IsAsciiHexDigit(high) && char.IsAsciiHexDigit(low)
                    => ((char)byte.Parse($"{high}{low}", NumberStyles.HexNumber, CultureInfo.InvariantCulture), 4),
                ('"', ['\\', var next, ..]) => ("nrtba".IndexOf(next) is >= 0 and var i ? "\n\r\t\b\a"[i] : next, 2),
                ('\'', ['\\', '\'', ..]) => ('\'', 2),
                _ => (line[at], 1),
            };
            word.Append(character);
            at += length - 1;
        }

        return at == line.Length - 1 || (at < line.Length && char.IsWhiteSpace(line[at + 1]))
            ? at : throw new FormatException($"the quotes of {line.Split(' ')[0]} aren't balanced");
    }
}
