using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>Reads and writes the lines of redis.conf.</summary>
public static class ConfigText
{
    /// <summary>The words of each line that is neither empty nor a comment.</summary>
    public static IEnumerable<string[]> Lines(string text) => text
        .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        .Where(line => line[0] != '#')
        .Select(SplitWords);

    /// <summary>The value of each directive by its name, as CONFIG SET takes it. Later lines win.</summary>
    public static Dictionary<string, string> Settings(string text)
    {
        var settings = new Dictionary<string, string>();
        foreach (var words in Lines(text))
            settings[words[0].ToLowerInvariant()] = string.Join(' ', words[1..]);
        return settings;
    }

    /// <summary>Quotes a string, so that Redis reads it as one word.</summary>
    public static string Quote(string value) => $"\"{value.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";

    /// <summary>A number as redis.conf has it: "16", "1k" for 1000, "1kb" for 1024. Null for anything else.</summary>
    public static long? AmountOf(string value)
    {
        var text = value.Trim(' ', '"', '\'').ToLowerInvariant();
        var digits = text.TrimEnd('k', 'm', 'g', 'b');
        var unit = text[digits.Length..];
        if (!long.TryParse(digits, out var number))
            return null;

        var power = unit == "" ? 0 : "bkmg".IndexOf(unit[0]);
        var factor = unit.Length == 2 ? 1024 : 1000;
        return (long)(number * Math.Pow(factor, power));
    }

    /// <summary>Splits a line as Redis does: a word may be in double quotes with escapes, or in single ones.</summary>
    /// <exception cref="FormatException">Redis wouldn't start with this line.</exception>
    private static string[] SplitWords(string line)
    {
        var words = new List<string>();
        for (var index = 0; index < line.Length; index++)
        {
            if (char.IsWhiteSpace(line[index]))
                continue;
            var word = new StringBuilder();
            for (; index < line.Length && !char.IsWhiteSpace(line[index]); index++)
            {
                if (line[index] is '"' or '\'')
                    index = AppendQuoted(word, line, index);
                else
                    word.Append(line[index]);
            }

            words.Add(word.ToString());
        }

        return [.. words];
    }

    /// <returns>The index of the closing quote.</returns>
    private static int AppendQuoted(StringBuilder word, string line, int opening)
    {
        var quote = line[opening];
        var index = opening + 1;
        while (index < line.Length && line[index] != quote)
        {
            var (character, length) = ReadQuotedCharacter(quote, line.AsSpan(index));
            word.Append(character);
            index += length;
        }

        var isClosed = index < line.Length;
        var endsWord = index + 1 >= line.Length || char.IsWhiteSpace(line[index + 1]);
        if (!isClosed || !endsWord)
            throw new FormatException($"the quotes of {line.Split(' ')[0]} aren't balanced");
        return index;
    }

    /// <returns>The next character, and the length of its notation. Single quotes only have the escape \'.</returns>
    private static (char Character, int Length) ReadQuotedCharacter(char quote, ReadOnlySpan<char> text)
    {
        if (text is not ['\\', var escaped, ..])
            return (text[0], 1);
        if (quote == '\'')
            return escaped == '\'' ? ('\'', 2) : ('\\', 1);

        var isHex = text is [_, 'x', var high, var low, ..] && char.IsAsciiHexDigit(high) && char.IsAsciiHexDigit(low);
        if (isHex)
            return ((char)byte.Parse(text[2..4], NumberStyles.HexNumber, CultureInfo.InvariantCulture), 4);

        var character = escaped switch
        {
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'b' => '\b',
            'a' => '\a',
            _ => escaped,
        };
        return (character, 2);
    }
}
