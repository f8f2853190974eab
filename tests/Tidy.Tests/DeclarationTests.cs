using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>Methods of at most 70 lines, and file-scoped namespaces.</summary>
public class DeclarationTests
{
    private const int MaxMethodLines = 70;

    [Fact]
    public void Method_Always_HasAtMost70Lines() =>
        Findings.None(
            from file in SourceTree.CSharp
            from node in file.Syntax.DescendantNodes()
            where node is BaseMethodDeclarationSyntax or AccessorDeclarationSyntax or PropertyDeclarationSyntax
            let span = node.GetLocation().GetLineSpan()
            let lines = span.EndLinePosition.Line - span.StartLinePosition.Line + 1
            where lines > MaxMethodLines
            select file.At(node, $"{lines} lines"));

    [Fact]
    public void Namespace_Always_IsFileScoped() =>
        Findings.None(
            from file in SourceTree.CSharp
            from node in file.Syntax.DescendantNodes().OfType<NamespaceDeclarationSyntax>()
            select file.At(node, $"namespace {node.Name} {{ }}"));
}
