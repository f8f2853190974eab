using System.CommandLine;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;
using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests;

/// <summary>
/// No message names an option that the running command doesn't have. Shared code doesn't know which command runs, so it
/// only names an option in a complete command line. An option alone is only allowed in the code of certain commands.
/// </summary>
public partial class MessageOptionTests
{
    private const string Cli = "infra/RedisInfra.Cli/";

    /// <summary>The commands that pass unknown options to Pulumi, with the options that messages name.</summary>
    private static readonly Dictionary<string, string[]> s_pulumiOptions = new()
    {
        ["up"] = ["--refresh", "--diff", "--disable-integrity-checking"],
        ["preview"] = ["--refresh", "--diff"],
        ["destroy"] = ["--diff"],
        ["config"] = ["--secret", "--path"],
    };

    private static readonly string[] s_updates = ["up", "preview", "refresh", "destroy"];

    /// <summary>The commands under which the code of a file or folder runs. The first matching row applies.</summary>
    private static readonly (string Path, string[] Commands)[] s_owners =
    [
        ($"{Cli}Backups/BackupDownload.cs", ["backup download"]),
        ($"{Cli}Backups/DeleteCommand.cs", ["backup delete"]),
        ($"{Cli}Backups/ReleaseCommand.cs", ["backup release"]),
        ($"{Cli}Backups/Restore", ["restore"]),
        ($"{Cli}Connect/", ["connect"]),
        ($"{Cli}Deploy/Update.cs", ["up", "preview"]),
        ($"{Cli}Deploy/", s_updates),
        ($"{Cli}Deployed/NamespaceOptions.cs",
            ["status", "top", "events", "connect", "switchover", "restart", "report"]),
        ($"{Cli}Engine/", [.. s_updates, "config", "status", "connect", "backup download", "repair data", "failover"]),
        ($"{Cli}Placement/FailoverCommand.cs", ["failover"]),
        ($"{Cli}Placement/ReplaceNodeCommand.cs", ["replace-node"]),
        ($"{Cli}Placement/", ["failover", "replace-node"]),
        ($"{Cli}Previews/", ["up", "preview", "destroy"]),
        ($"{Cli}Report/", ["report"]),
        ($"{Cli}Status/StackRecords.cs", ["failover", "takeover rollback"]),
        ($"{Cli}Storage/", ["repair data"]),
        ($"{Cli}Takeover/RollbackCommand.cs", ["takeover rollback"]),
        ($"{Cli}Takeover/", ["inspect"]),
        ($"{Cli}Top/", ["top"]),

        // This file only shows a message after the user has given the option, or to a command that can ask.
        ($"{Cli}Backups/BackupJobRunner.cs", ["backup delete", "backup release"]),
    ];

    private static readonly RootCommand s_root = CreateRoot();

    [Fact]
    public void Message_InAnySourceFile_OnlyNamesOptionsThatExist()
    {
        var findings = (
            from file in Sources("components", "infra", "stacks")
            where file.Text.Contains("--", StringComparison.Ordinal)
            from message in MessagesIn(file.Text)
            from problem in ProblemsOf(file.Path, message)
            select $"{file.Path}: {problem}: {message}").ToList();

        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    [Theory]
    [InlineData("infra/RedisInfra.Model/A.cs", "If they aren't needed, add --drop-strangers.", false)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Run up with --refresh.", false)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Run `redisinfra up --refresh`.", true)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Run `redisinfra up --undo`.", false)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Run `redisinfra ring move --yes`.", false)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Run `redisinfra up`, and add --yes.", false)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Run `redisinfra failover {} --lost` first.", true)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Check that with kubectl get pods --watch.", true)]
    [InlineData("infra/RedisInfra.Model/A.cs", "Check that with kubectl. Then add --yes.", false)]
    [InlineData($"{Cli}Connect/A.cs", "Select a pod with --pod.", true)]
    [InlineData($"{Cli}Storage/A.cs", "Select a pod with --pod.", false)]
    public void Rule_Always_TellsOptionsThatExistFromOthers(string path, string message, bool isRight) =>
        Assert.Equal(isRight, !ProblemsOf(path, message).Any());

    private static IEnumerable<string> ProblemsOf(string path, string message)
    {
        foreach (Match option in OptionName().Matches(message))
        {
            var line = CommandLineAtEnd().Match(message[..option.Index]);
            if (line.Success && line.Groups["program"].Value != "redisinfra")
                continue;

            var commands = line.Success
                ? [line.Groups["words"].Value]
                : s_owners.FirstOrDefault(owner => path.StartsWith(owner.Path, StringComparison.Ordinal)).Commands;
            if (commands is null)
                yield return $"{option.Value} needs a complete command line";
            foreach (var command in (commands ?? []).Where(command => !Has(command, option.Value)))
                yield return $"{command.Trim()} has no option {option.Value}";
        }
    }

    private static bool Has(string commandLine, string option)
    {
        List<Command> path = [s_root];
        foreach (var word in commandLine.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (path[^1].Subcommands.FirstOrDefault(command => command.Name == word) is not { } subcommand)
                break;
            path.Add(subcommand);
        }

        var inherited = path.SelectMany(command => command.Options).Where(found => found.Recursive);
        var names = path[^1].Options.Concat(inherited).SelectMany(found => found.Aliases.Append(found.Name));
        return names.Concat(s_pulumiOptions.GetValueOrDefault(path[^1].Name, [])).Contains(option);
    }

    /// <summary>The strings for people. Other strings with options are the arguments of programs.</summary>
    private static IEnumerable<string> MessagesIn(string source) =>
        from node in CSharpSyntaxTree.ParseText(source).GetRoot().DescendantNodes(node => !IsString(node))
        where IsString(node)
        let text = TextOf(node)
        where Prose().IsMatch(text)
        select text;

    /// <summary>A literal, an interpolated string, or a sum with one of them: messages span several lines.</summary>
    private static bool IsString(SyntaxNode node) => node switch
    {
        InterpolatedStringExpressionSyntax => true,
        BinaryExpressionSyntax sum when sum.IsKind(SyntaxKind.AddExpression) =>
            IsString(sum.Left) || IsString(sum.Right),
        _ => node.IsKind(SyntaxKind.StringLiteralExpression),
    };

    /// <summary>The literal parts of a string, with a pair of braces around each value.</summary>
    private static string TextOf(SyntaxNode message) => string.Concat(
        from token in message.DescendantTokens()
        select token.Kind() switch
        {
            SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken => token.ValueText,
            SyntaxKind.SingleLineRawStringLiteralToken or SyntaxKind.MultiLineRawStringLiteralToken => token.ValueText,
            SyntaxKind.OpenBraceToken or SyntaxKind.CloseBraceToken => token.Text,
            _ => "",
        });

    /// <summary>The C# files in these folders, without build output and the stand-ins of other programs.</summary>
    private static IEnumerable<(string Path, string Text)> Sources(params string[] folders) =>
        from folder in folders
        from file in Directory.GetFiles(Path.Combine(Repository.Root, folder), "*.cs", SearchOption.AllDirectories)
        let path = Path.GetRelativePath(Repository.Root, file).Replace('\\', '/')
        where !path.Split('/').Intersect(["bin", "obj", "stand-ins"]).Any()
        select (path, File.ReadAllText(file));

    private static RootCommand CreateRoot()
    {
        var console = Terminal.Plain(TextWriter.Null);
        var root = Root.Create(console);
        root.Add(LabCommands.Create(console));
        root.Add(TestCommand.Create(console));
        return root;
    }

    [GeneratedRegex(@"(?<![\w-])--[a-z][a-z-]*")]
    private static partial Regex OptionName();

    /// <summary>A program and its arguments so far. Punctuation or a backtick ends a command line.</summary>
    [GeneratedRegex(
        @"\b(?<program>redisinfra|pulumi|kubectl|helm|redis-cli|nutcracker)(?<words>( [^ `]*[^ `.,:;])*) $")]
    private static partial Regex CommandLineAtEnd();

    [GeneratedRegex(@"(^| )[A-Za-z][a-z]+[ .,]")]
    private static partial Regex Prose();
}
