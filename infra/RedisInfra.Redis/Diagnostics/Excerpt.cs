using System.Text.RegularExpressions;

namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// Shortens output whose length would grow with the number of shards. Up to <see cref="MaxRows"/> items are left as
/// they are. An excerpt is only for display: decisions, fingerprints and JSON use the complete items.
/// </summary>
public static partial class Excerpt
{
    /// <summary>How many rows are shown before the rest is only counted.</summary>
    public const int MaxRows = 10;

    private static readonly char[] s_punctuation = ['.', ',', ':', ';', '(', ')'];

    /// <summary>Separates the largest rows, in descending order, from the rest. Equal rows keep their order.</summary>
    public static (IReadOnlyList<T> Shown, IReadOnlyList<T> Others) Largest<T, TSize>(
        IReadOnlyList<T> rows, Func<T, TSize> sizeOf)
    {
        if (rows.Count <= MaxRows)
            return (rows, []);
        var sorted = rows.OrderByDescending(sizeOf).ToList();
        return (sorted[..MaxRows], sorted[MaxRows..]);
    }

    /// <summary>The beginning of a text that anybody may have chosen, without its control characters.</summary>
    public static string Printable(string text, int maxLength) =>
        string.Concat(text.Where(character => !char.IsControl(character)).Take(maxLength));

    /// <summary>The first lines, and one line that counts the rest.</summary>
    /// <param name="lines">All lines, or at least the first of them.</param>
    /// <param name="count">The number of all lines, if some were already left out.</param>
    public static IEnumerable<string> Lines(IEnumerable<string> lines, int? count = null)
    {
        var all = lines.ToList();
        var shown = all.Take(MaxRows).ToList();
        var others = (count ?? all.Count) - shown.Count;
        return others > 0 ? [.. shown, $"and {Amounts.Count(others)} more"] : shown;
    }

    /// <summary>The <see cref="Lines"/> as an indented block between two sentences.</summary>
    /// <inheritdoc cref="Lines" path="/param"/>
    public static string Block(IEnumerable<string> lines, int? count = null) =>
        $"\n{string.Concat(Lines(lines, count).Select(line => $"  {line}\n"))}";

    /// <summary>
    /// A text without its numbers, which is equal for texts that say the same about different shards. Hexadecimal codes
    /// are kept, so that a text with another consent code never counts as a repetition.
    /// </summary>
    public static string WithoutNumbers(string text) => CodeOrNumber().Replace(text, "$1");

    /// <summary>Of many texts that only differ in numbers, keeps the first and counts the others.</summary>
    public static IEnumerable<string> MergeTexts(IEnumerable<string> texts, Func<int, string> formatOthers)
    {
        var all = texts.ToList();
        var similar = all.ToLookup(WithoutNumbers);
        var merged = new HashSet<string>();
        foreach (var text in all)
        {
            var form = WithoutNumbers(text);
            var count = similar[form].Count();
            if (count <= MaxRows)
                yield return text;
            else if (merged.Add(form))
                yield return text + formatOthers(count - 1);
        }
    }

    /// <summary>Merges a finding that is repeated for many servers into one that names some of the others.</summary>
    public static IEnumerable<Diagnostic> Merge(IEnumerable<Diagnostic> findings) =>
        Merge(findings, finding => finding, finding => finding.Severity).Select(merged => merged.Message);

    /// <inheritdoc cref="Merge(IEnumerable{Diagnostic})"/>
    /// <param name="items">The items, which keep their order.</param>
    /// <param name="messageOf">The finding of an item.</param>
    /// <param name="kindOf">Items of different kinds are never merged.</param>
    public static IEnumerable<(T Item, Diagnostic Message)> Merge<T, TKind>(
        IEnumerable<T> items, Func<T, Diagnostic> messageOf, Func<T, TKind> kindOf)
    {
        var entries = items.Select((item, index) => new Entry<T>(index, item, messageOf(item))).ToList();
        if (entries.Count <= MaxRows)
            return entries.Select(entry => (entry.Item, entry.Message));

        // Findings about different settings, or with different remedies, each need an action of their own.
        var similar = entries.GroupBy(entry => (
            Kind: kindOf(entry.Item),
            entry.Message.Code,
            Form: WithoutNumbers($"{entry.Message with { Text = "", Cause = "" }}")));
        return similar.SelectMany(group => Shorten<T>([.. group]))
            .OrderBy(entry => entry.Index)
            .Select(entry => (entry.Item, entry.Message));
    }

    /// <summary>Keeps one example of each of the first wordings, and names the other findings after it.</summary>
    private static List<Entry<T>> Shorten<T>(List<Entry<T>> similar)
    {
        if (similar.Count <= MaxRows)
            return similar;
        var wordings = similar.GroupBy(entry => WithoutNumbers($"{entry.Message}")).ToList();
        var examples = wordings.Take(MaxRows)
            .Select(same => WithNote(same.First(), "The same was found", same.Skip(1)))
            .ToList();
        var others = wordings.Skip(MaxRows).SelectMany(same => same);
        examples[^1] = WithNote(examples[^1], "With other details, this was found", others);
        return examples;
    }

    private static Entry<T> WithNote<T>(Entry<T> example, string beginning, IEnumerable<Entry<T>> others)
    {
        var message = example.Message;
        var subjects = others.Select(other => SubjectOf(other.Message, message)).ToList();
        if (subjects.Count == 0)
            return example;
        var names = Amounts.List(subjects.OfType<string>().Distinct());
        var note = $"{beginning} {Amounts.Count(subjects.Count, "more time")}";
        var sentence = names.Length == 0 ? $"{note}." : $"{note}, for {names}.";
        return example with { Message = message with { Remedy = $"{message.Remedy} {sentence}".TrimStart() } };
    }

    /// <summary>The first word that the example lacks: a message names its server before any details.</summary>
    private static string? SubjectOf(Diagnostic finding, Diagnostic example) =>
        WordsOf(finding).Except(WordsOf(example)).FirstOrDefault();

    private static IEnumerable<string> WordsOf(Diagnostic finding) =>
        $"{finding}".Split(' ').Select(word => word.Trim(s_punctuation));

    [GeneratedRegex(@"(\b[0-9a-f]{8,}\b)|\d+(?:[.,]\d+)*")]
    private static partial Regex CodeOrNumber();

    private sealed record Entry<T>(int Index, T Item, Diagnostic Message);
}
