using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>
/// Each error is declared once. This is also the one place that checks the wording of errors: other tests assert on
/// codes and facts, and a changed sentence shows in the diff of the generated page.
/// </summary>
public partial class ErrorCodeTests
{
    private static IEnumerable<SourceFile> Product =>
        SourceTree.CSharp.In("components", "infra", "stacks", "tests/Bench", "tests/Runner")
            .Where(file => !ErrorPage.IsDeclaration(file));

    [Fact]
    public void Page_Always_IsGeneratedFromTheDeclarations()
    {
        var page = SourceTree.Files.Single(file => file.Path == ErrorPage.Path);
        var generated = ErrorPage.Generate(page.Text);

        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") == "1")
            File.WriteAllText(page.FullPath, generated);
        else
            Assert.True(generated == page.Text, $"{page.Path} is out of date. Run this test with UPDATE_SNAPSHOTS=1.");
    }

    [Fact]
    public void Code_Always_IsDeclaredOnce() => Findings.None(
        ErrorPage.Errors.GroupBy(error => error.Descriptor.Code)
            .Where(errors => errors.Count() > 1)
            .Select(errors => $"{errors.Key}: {string.Join(", ", errors.Select(error => error.Name))}"));

    [Fact]
    public void Error_Declared_IsReportedSomewhere()
    {
        var sources = string.Concat(Product.Select(file => file.Text));
        var scripts = string.Concat(SourceTree.Files.Where(file => file.IsScript).Select(file => file.Text));

        Findings.None(ErrorPage.Errors
            .Where(error => !Regex.IsMatch(sources, $@"\b{error.Name}\b") && !scripts.Contains(error.Descriptor.Code))
            .Select(error => error.Name));
    }

    [Fact]
    public void Code_NamedAnywhere_IsDeclared()
    {
        var declared = ErrorPage.Errors.Select(error => error.Descriptor.Code).ToHashSet();

        Findings.None(
            from file in SourceTree.Files
            where file.IsScript || Path.GetExtension(file.Path) is ".cs" or ".md" or ".yaml" or ".txt"
            from code in Code().Matches(file.Text).Select(match => match.Value).Distinct()
            where !declared.Contains(code)
            select $"{file.Path}: {code}");
    }

    [Fact]
    public void String_OutsideOfTheDeclarations_HasNoCode() => Findings.None(
        from file in Product
        from token in file.Syntax.DescendantTokens()
        where token.Kind() is SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken
        where Code().IsMatch(token.ValueText)
        select file.At(token.Parent!, token.ValueText));

    [Fact]
    public void Declaration_Always_HasCompleteSentences() => Findings.None(
        from error in ErrorPage.Errors
        let descriptor = error.Descriptor
        from part in new[] { descriptor.Text, descriptor.Cause, descriptor.Remedy }
        let isOptional = part.Length == 0 && descriptor is { Text.Length: > 0, Remedy.Length: > 0 }
        where !isOptional && !EndsLikeASentence().IsMatch(part)
        select $"{error.Name}: {part}");

    [Fact]
    public void Finding_Always_HasCompleteSentences() => Findings.None(
        from file in Product
        from call in file.Syntax.DescendantNodes().OfType<InvocationExpressionSyntax>()
        where CreatesAFinding().IsMatch(call.Expression.ToString())
        from argument in call.ArgumentList.Arguments.Skip(1)
        where LastTextOf(argument.Expression) is { Length: > 0 } text && !EndsLikeASentence().IsMatch(text)
        select file.At(argument, argument.ToString()));

    /// <summary>The literal text with which a string ends; null if it ends with a value.</summary>
    private static string? LastTextOf(ExpressionSyntax message) => message switch
    {
        BinaryExpressionSyntax sum => LastTextOf(sum.Right),
        LiteralExpressionSyntax literal => literal.Token.Value as string,
        InterpolatedStringExpressionSyntax { Contents: [.., InterpolatedStringTextSyntax last] } =>
            last.TextToken.ValueText,
        _ => null,
    };

    [GeneratedRegex(@"\bRI[1-8]\d{3}\b")]
    private static partial Regex Code();

    [GeneratedRegex(@"[.?\n]\z")]
    private static partial Regex EndsLikeASentence();

    [GeneratedRegex(@"Errors\.\w+\.At$")]
    private static partial Regex CreatesAFinding();
}
