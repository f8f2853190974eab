using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>What documents say about files and tests is true.</summary>
public class DocumentTests
{
    private const string PagePattern = @"(?<![\w/])(?<path>docs/[\w/-]+\.md)(#(?<anchor>[\w-]+))?";

    private static IEnumerable<SourceFile> Documents =>
        SourceTree.Files.In("docs").Where(f => f.Path.EndsWith(".md", StringComparison.Ordinal));

    /// <summary>Such as <c>Migration/WindowCommit.cs</c>: the end of a path.</summary>
    [Fact]
    public void SourceFile_NamedInADocument_Exists() => Findings.None(
        from named in Named(@"`([\w./]+\.cs)`")
        let end = $"/{named.Name}"
        where !SourceTree.Files.Any(f => $"/{f.Path}".EndsWith(end, StringComparison.Ordinal))
        select $"{named.Document}: {named.Name}");

    /// <summary>Such as <c>FileTests.Line_Always_HasAtMost120Columns</c>; a star stands for any end.</summary>
    [Fact]
    public void Test_NamedInADocument_Exists()
    {
        // The parts of a partial class are in files such as NodeJourney.Stack.cs.
        var tests = SourceTree.CSharp.In("tests")
            .ToLookup(f => Path.GetFileName(f.Path).Split('.')[0], f => f.Text);
        Findings.None(
            from named in Named(@"`(\w+(?:Tests|Journey)\.\w+\*?)`")
            let parts = named.Name.Split('.')
            let method = parts[1].EndsWith('*') ? $" {Regex.Escape(parts[1][..^1])}" : $@" {Regex.Escape(parts[1])}\("
            where !tests[parts[0]].Any(text => Regex.IsMatch(text, method))
            select $"{named.Document}: {named.Name}");
    }

    [Fact]
    public void Link_InAPage_LeadsToAFileAndItsHeading() => Findings.None(
        from file in SourceTree.Files.Where(f => f.Path.EndsWith(".md", StringComparison.Ordinal))
        from Match link in Regex.Matches(file.Text, @"\]\((?<path>[^):#\s]*)(#(?<anchor>[^)]+))?\)")
        let page = Path.Combine(SourceTree.Root, file.Path)
        let target = link.Groups["path"].Length == 0
            ? page
            : Path.Combine(Path.GetDirectoryName(page)!, link.Groups["path"].Value)
        where !Exists(target, link.Groups["anchor"])
        select $"{file.Path}: {link.Value[1..]}");

    /// <summary>Messages send users there.</summary>
    [Fact]
    public void Page_NamedInASource_ExistsWithItsHeading() => Findings.None(
        from file in SourceTree.Files
        from Match name in Regex.Matches(file.Text, PagePattern)
        let page = Path.Combine(SourceTree.Root, name.Groups["path"].Value)
        where !Exists(page, name.Groups["anchor"])
        select $"{file.Path}: {name.Value}");

    /// <summary>Users of a release have no folder docs. A remedy links its pages by itself.</summary>
    [Fact]
    public void Page_NamedInAMessage_BecomesALink() => Findings.None(
        from file in SourceTree.CSharp.In("components", "infra", "stacks")
        from token in file.Syntax.DescendantTokens()
        where Regex.IsMatch(token.ValueText, PagePattern)
        where !token.Parent!.Ancestors().Any(LinksPages)
        select $"{file.Path}: pass {token.Text} to Docs.Link");

    [Fact]
    public void Page_Always_IsInTheIndex()
    {
        var index = Documents.Single(f => f.Path == "docs/README.md");
        Findings.None(
            from page in Documents.Except([index]).Except(Documents.In("docs/adr"))
            where !index.Text.Contains($"]({page.Path["docs/".Length..]})", StringComparison.Ordinal)
            select page.Path);
    }

    private static bool Exists(string path, Group anchor) =>
        Path.Exists(path) && (!anchor.Success || Anchors(path).Contains(anchor.Value));

    private static bool LinksPages(SyntaxNode node) => node switch
    {
        ArgumentSyntax argument => argument.NameColon?.Name.ToString() is "remedy" or "Remedy",
        InvocationExpressionSyntax call => call.Expression.ToString() == "Docs.Link",
        _ => false,
    };

    /// <summary>As GitHub makes them of headings.</summary>
    private static IEnumerable<string> Anchors(string page) =>
        from line in File.ReadLines(page)
        where line.StartsWith('#')
        select Regex.Replace(line.TrimStart('#', ' ').ToLowerInvariant(), @"[^\w -]", "").Replace(' ', '-');

    private static IEnumerable<(string Document, string Name)> Named(string pattern) =>
        from file in Documents
        from Match match in Regex.Matches(file.Text, pattern)
        select (file.Path, match.Groups[1].Value);
}
