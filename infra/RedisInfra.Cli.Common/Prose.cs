using System.Text.RegularExpressions;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace RedisInfra.Cli.Common;

/// <summary>
/// Lines of plain text for people. In a terminal they wrap between words, and headings and labels such as "error:" have
/// a colour. Spectre's own text would break commands, and doesn't indent the rest of a line.
/// </summary>
/// <param name="text">The lines. The last one needs no line break.</param>
internal sealed partial class Prose(string text) : Renderable
{
    private const string EraseBelow = "\e[J";

    protected override IEnumerable<Segment> Render(RenderOptions options, int maxWidth)
    {
        // Spectre writes new text over its live lines without erasing them.
        if (options.Ansi)
            yield return Segment.Control(EraseBelow);

        using var lines = new StringReader(text);
        while (lines.ReadLine() is { } line)
        {
            var rows = maxWidth >= Terminal.NoWrap ? [line] : WordWrap.Rows(line, maxWidth).ToList();
            var label = Label().Match(rows[0]).Value;
            yield return new Segment(label, StyleOf(label.Trim()));
            foreach (var row in rows.Skip(1).Prepend(rows[0][label.Length..]))
            {
                yield return new Segment(row);
                yield return Segment.LineBreak;
            }
        }
    }

    private static Style StyleOf(string label) => label switch
    {
        "error:" or "data-loss:" => new Style(Color.Red, decoration: Decoration.Bold),
        "warning:" or "unknown:" or "restart:" or "replace:" or "drift:" or "health:" or "stop:" or "~" or "+-" =>
            new Style(Color.Olive),
        "data:" or "start:" or "backup:" => new Style(Color.Teal),
        "+" => new Style(Color.Green),
        "-" => new Style(Color.Red),
        [>= 'A' and <= 'Z', ..] => new Style(decoration: Decoration.Bold),
        _ => Style.Plain,
    };

    /// <summary>A heading, a word with a colon, or the sign of an operation.</summary>
    [GeneratedRegex(@"^([A-Z][A-Za-z ()]*:| *[a-z-]+: | +[+~-]+ )")]
    private static partial Regex Label();
}
