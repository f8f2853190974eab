using System.Globalization;

namespace RedisInfra.Redis.Diagnostics;

/// <summary>Keeps lists of hundreds of folders or volumes short, and unlike an excerpt also complete. Pure.</summary>
public static class NameRanges
{
    private const char Separator = '-';
    private const string RangeMark = "..";
    private const int MaxDigits = 10;

    /// <summary>All names. If there are many, they are written as ranges.</summary>
    public static string List(IEnumerable<string> names)
    {
        var sorted = names.Distinct().OrderBy(SortKey, StringComparer.Ordinal).ToList();
        return string.Join(", ", sorted.Count > Excerpt.MaxRows ? Join(sorted) : sorted);
    }

    /// <summary>Joins names with consecutive numbers, in the notation of shells: "orders-{0..107}-{0..1}".</summary>
    public static IReadOnlyList<string> Join(IEnumerable<string> names)
    {
        var rows = names.Distinct().OrderBy(SortKey, StringComparer.Ordinal)
            .Select(name => name.Split(Separator)).ToList();
        var longest = rows.Select(parts => parts.Length).DefaultIfEmpty().Max();
        for (var position = longest - 1; position > 0; position--)
            rows = JoinNumbersAt(position, rows);
        return [.. rows.Select(parts => string.Join(Separator, parts))];
    }

    /// <summary>The names that a range stands for.</summary>
    public static IEnumerable<string> Expand(string range)
    {
        var start = range.IndexOf('{');
        var end = range.IndexOf('}', start + 1);
        var bounds = start >= 0 && end > start ? range[(start + 1)..end].Split(RangeMark) : [];
        if (bounds.Length != 2 || NumberIn(bounds[0]) is not { } first || NumberIn(bounds[1]) is not { } last)
            return [range];
        return Enumerable.Range(first, Math.Max(0, last - first + 1))
            .SelectMany(number => Expand($"{range[..start]}{number}{range[(end + 1)..]}"));
    }

    private static List<string[]> JoinNumbersAt(int position, List<string[]> rows)
    {
        List<string[]> joined = [];
        foreach (var similar in rows.GroupBy(parts => string.Join(Separator, With(parts, "*"))))
        {
            var numbers = similar.Select(NumberOf).OfType<int>().Order().ToList();
            if (numbers.Count == 0)
                joined.AddRange(similar);

            // Consecutive numbers have the same distance to their index.
            foreach (var run in numbers.Index().GroupBy(entry => entry.Item - entry.Index, entry => entry.Item))
            {
                var (first, last) = (run.First(), run.Last());
                joined.Add(With(similar.First(), first == last ? $"{first}" : $"{{{first}{RangeMark}{last}}}"));
            }
        }

        return joined;

        int? NumberOf(string[] parts) => position < parts.Length ? NumberIn(parts[position]) : null;

        string[] With(string[] parts, string text) =>
            NumberOf(parts) is null ? parts : [.. parts[..position], text, .. parts[(position + 1)..]];
    }

    /// <summary>Null unless the string is a number without leading zeros, which a range would drop.</summary>
    private static int? NumberIn(string part) =>
        int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && $"{number}" == part
            ? number
            : null;

    private static string SortKey(string name) => string.Join(
        Separator, name.Split(Separator).Select(part => NumberIn(part) is null ? part : part.PadLeft(MaxDigits, '0')));
}
