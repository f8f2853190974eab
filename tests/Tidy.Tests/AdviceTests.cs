using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>Advice that can destroy data comes from DestructiveAdvice, which asks for the evidence.</summary>
public partial class AdviceTests
{
    private const string Guide = "docs/runbooks/delete-data.md";

    private static readonly string[] s_sources =
        ["infra/RedisInfra.Model/Errors/DestructiveAdvice.cs", "infra/RedisInfra.Contract/Errors/AgentAdvice.cs"];

    private static IEnumerable<SourceFile> Product => SourceTree.CSharp.In("components", "infra", "stacks")
        .Where(file => !s_sources.Contains(file.Path));

    [Fact]
    public void Message_OutsideOfDestructiveAdvice_SuggestsNoDestructiveStep() => Findings.None(
        from file in Product
        from message in file.Syntax.DescendantNodes(node => !IsString(node)).Where(IsString)
        where !IsHelpOfACommand(file, message)
        let text = TextOf(message)
        where IsDestructiveAdvice(text)
        select file.At(message, text));

    [Theory]
    [InlineData("Run CLUSTER RESET on an empty one of them", true)]
    [InlineData("To get all, empty them, and declare it again", true)]
    [InlineData("If it is lost for good, delete its claim and its pod", true)]
    [InlineData("Bring the node back, or delete the Node", true)]
    [InlineData("This makes Helm forget the release: kubectl -n shop delete secret -l owner=helm", true)]
    [InlineData("Give one of them an empty data directory", true)]
    [InlineData("If you are sure that it works, add {} to allowDataLoss", true)]
    [InlineData("Check them, and then remove the PVC", true)]
    [InlineData("FLUSHALL", false)]
    [InlineData("removing it would delete them", false)]
    public void Rule_Always_TellsAdviceFromCommandsAndDescriptions(string text, bool isAdvice) =>
        Assert.Equal(isAdvice, IsDestructiveAdvice(text));

    [Fact]
    public void Section_NamedInAdvice_IsInTheGuide()
    {
        var anchors = SourceTree.Files.Single(file => file.Path == Guide).Lines
            .Where(line => line.StartsWith("## ", StringComparison.Ordinal))
            .Select(line => line[3..].ToLowerInvariant().Replace(' ', '-'));
        var named = SourceTree.Files.Where(file => s_sources.Contains(file.Path))
            .SelectMany(file => Regex.Matches(file.Text, @"\{Guide\}#([\w-]+)"))
            .Select(match => match.Groups[1].Value);

        Findings.None(named.Except(anchors));
    }

    /// <summary>A string without a word in lower case is a command that RedisInfra sends itself.</summary>
    private static bool IsDestructiveAdvice(string text) =>
        Sentence().IsMatch(text) && (DestructiveCommand().IsMatch(text) || DestructiveInstruction().IsMatch(text));

    /// <summary>A literal, an interpolated string, or a sum with one of them: messages span several lines.</summary>
    private static bool IsString(SyntaxNode node) => node switch
    {
        InterpolatedStringExpressionSyntax => true,
        BinaryExpressionSyntax sum when sum.IsKind(SyntaxKind.AddExpression) =>
            IsString(sum.Left) || IsString(sum.Right),
        _ => node.IsKind(SyntaxKind.StringLiteralExpression),
    };

    private static string TextOf(SyntaxNode message) => string.Concat(
        from token in message.DescendantTokens()
        select token.Kind() switch
        {
            SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken => token.ValueText,
            SyntaxKind.SingleLineRawStringLiteralToken or SyntaxKind.MultiLineRawStringLiteralToken => token.ValueText,
            SyntaxKind.OpenBraceToken or SyntaxKind.CloseBraceToken => token.Text,
            _ => "",
        });

    /// <summary>The help and the questions of the command line describe what the user has asked for.</summary>
    private static bool IsHelpOfACommand(SourceFile file, SyntaxNode message)
    {
        var isDescription = message.Parent is AssignmentExpressionSyntax { Left: var property }
            && property.ToString() == "Description";
        var isInCommand = file.Path.EndsWith("Command.cs", StringComparison.Ordinal)
            || file.Path.EndsWith("Commands.cs", StringComparison.Ordinal);
        return isDescription || (isInCommand && file.Path.Contains(".Cli/", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"(^| )[A-Za-z][a-z]+ ")]
    private static partial Regex Sentence();

    [GeneratedRegex(
        @"\bFLUSH(ALL|DB)?\b|CLUSTER RESET|[Rr]un SENTINEL RESET|CLUSTER (ADD|DEL)SLOTS|allowDataLoss|--discard"
        + @"|kubectl\b[^.]* delete\b|\brm -|empty (data )?(director|folder|volume)")]
    private static partial Regex DestructiveCommand();

    /// <summary>A verb that begins a clause is an instruction, unless the sentence says what would happen.</summary>
    [GeneratedRegex(
        @"(^(?=[A-Z])|[.:;] |(?<!\b(would|could)\b[^.]*)(, |\b(or|and|then) ))(?i:"
        + @"(delete|empty|discard|wipe|erase|destroy|reset) (it|its|them|th[aeio]\w*|each|keys|data|\{)"
        + @"|(delete|remove) (all|its|th[aeio]\w*) (PVC|claim|volume|folder|file|pod|node|secret))")]
    private static partial Regex DestructiveInstruction();
}
