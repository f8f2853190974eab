using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>
/// All code is compiled, and all tests run. The compiler finds banned calls: infra/BannedSymbols.txt.
/// </summary>
public class DeadCodeTests
{
    [Fact]
    public void Source_OutsideTheStandIns_HasNoConditionalCode() =>
        Findings.None(
            from file in SourceTree.CSharp
            where !file.Path.StartsWith("infra/stand-ins/", StringComparison.Ordinal)
            from trivia in file.Syntax.DescendantTrivia(descendIntoTrivia: true)
            where trivia.GetStructure() is IfDirectiveTriviaSyntax
            select $"{file.Path}: {trivia.ToString().Trim()}");

    [Fact]
    public void Test_Always_Runs() =>
        Findings.None(
            from file in SourceTree.CSharp.In("tests")
            from argument in file.Syntax.DescendantNodes().OfType<AttributeArgumentSyntax>()
            where argument.NameEquals?.Name.Identifier.Text == "Skip"
            select file.At(argument, argument.ToString()));
}
