using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>An assertion that a message is absent would pass for ever once that message is reworded.</summary>
public partial class AssertionTests
{
    /// <summary>A phrase that the code puts together from parts needs another test that expects it.</summary>
    [Fact]
    public void Phrase_AssertedToBeAbsent_IsStillInAnotherString()
    {
        var otherStrings = string.Concat(SourceTree.CSharp.SelectMany(file => StringsIn(file.Syntax)));

        Findings.None(
            from file in SourceTree.CSharp.In("tests")
            from call in file.Syntax.DescendantNodes().OfType<InvocationExpressionSyntax>()
            where AssertsAbsence(call)
            from text in StringsIn(UnwantedIn(call.ArgumentList.Arguments))
            from phrase in Phrase().Matches(text)
            where !otherStrings.Contains(phrase.Value, StringComparison.Ordinal)
            select file.At(call, phrase.Value));
    }

    private static bool AssertsAbsence(SyntaxNode node) =>
        node is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax method }
        && method.Name.Identifier.Text is "DoesNotContain" or "DoesNotMatch";

    /// <summary>What must be absent is either the first argument, or described by a predicate.</summary>
    private static ArgumentSyntax UnwantedIn(SeparatedSyntaxList<ArgumentSyntax> arguments) =>
        arguments.FirstOrDefault(argument => argument.Expression is LambdaExpressionSyntax) ?? arguments[0];

    private static IEnumerable<string> StringsIn(SyntaxNode node) => node
        .DescendantTokens(child => !AssertsAbsence(child))
        .Where(token => token.Kind() is SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken)
        .Select(token => token.ValueText);

    /// <summary>Two or more words. A single word is usually a name or a password that the test has chosen.</summary>
    [GeneratedRegex(@"(?<![\w/-])[A-Za-z']+( [a-z']+)+(?![\w/-])")]
    private static partial Regex Phrase();
}
