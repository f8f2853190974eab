namespace RedisInfra.Stacks.Tests;

/// <summary>docs/reference/stack-file.md names every key.</summary>
public sealed class StackFileDocumentTests
{
    private const string Begin =
        "<!-- StackFileDocumentTests generates the rest from the documentation of the arguments: UPDATE_SNAPSHOTS=1 "
        + "writes it. -->\n";

    [Fact]
    public void Document_Always_IsWhatTheArgumentsSay()
    {
        var file = Stack.TextFile("../../../docs/reference/stack-file.md");
        var text = File.ReadAllText(file);

        var written = text[..(text.IndexOf(Begin, StringComparison.Ordinal) + Begin.Length)];

        Stack.CheckFile(file, $"{written}\n{new StackFileDocument(new StackKeys()).Text()}");
    }

    /// <summary>A link would lead to the first of two such headings.</summary>
    [Fact]
    public void Headings_Always_DifferInTheirAnchors()
    {
        var headings = new StackFileDocument(new StackKeys()).Text().Split('\n').Where(line => line.StartsWith('#'));

        Assert.Distinct(headings.Select(heading => string.Concat(heading.Where(char.IsLetterOrDigit)).ToLower()));
    }
}
