using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

/// <summary>The C# of the documentation compiles, and its stack files are accepted.</summary>
public sealed class DocumentedCodeTests
{
    /// <summary>What a block needn't repeat.</summary>
    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading.Tasks;
        global using Pulumi;
        global using RedisInfra.Components;
        """;

    private static readonly string s_root = Path.GetFullPath(Stack.TextFile("../../.."));

    private static IEnumerable<CodeBlock> Blocks => Directory
        .EnumerateFiles(Path.Combine(s_root, "docs"), "*.md", SearchOption.AllDirectories)
        .Concat(Directory.EnumerateFiles(s_root, "README.md", new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = 2,
        }))
        .Distinct()
        .SelectMany(CodeBlock.Read);

    [Fact]
    public void CSharp_OfEveryPage_Compiles()
    {
        var pages = Blocks.Where(block => block.Language == "csharp").GroupBy(block => block.Page).Select(Source);
        string[] sources = [Usings, File.ReadAllText(Path.Combine(s_root, "examples/testing/Mocks.cs")), .. pages];

        var findings = Compiler.Create(OutputKind.DynamicallyLinkedLibrary, sources).GetDiagnostics()
            .Where(finding => finding.Severity == DiagnosticSeverity.Error).ToList();

        Assert.Contains(sources, source => source.Contains("\"quick-start\""));
        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    /// <summary>A block is a whole stack file, or the deployments in one.</summary>
    [Fact]
    public async Task StackFile_OfEveryPage_IsAccepted()
    {
        var blocks = Blocks.Where(block => block.Language == "yaml"
            && Regex.IsMatch(block.Code, @"\btopology:|redis-infra:redis:")).ToList();
        var findings = new List<string>();
        foreach (var block in blocks)
        {
            try
            {
                await Stack.ReadAsync(Stack.DeploymentsOf(block.Code), """{ "twemproxy": "twemproxy:0.5.0" }""");
                Assert.Empty(Editor.FindErrors(Stack.JsonOf(block.Code)));
            }
            catch (DiagnosticException refused)
            {
                findings.Add($"{block.Page}({block.Line}): {refused.Message}");
            }
        }

        Assert.NotEmpty(blocks);
        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    /// <summary>
    /// Each block is a function inside the one before. So it can use the variables of earlier blocks, and declare them
    /// again.
    /// </summary>
    private static string Source(IEnumerable<CodeBlock> blocks, int number)
    {
        var (usings, functions) = ("", "");
        foreach (var block in blocks.Reverse())
        {
            var head = CSharpSyntaxTree.ParseText(block.Code).GetCompilationUnitRoot().Usings.ToFullString();
            usings += head;
            functions = $$"""
                async Task<object?> Block{{block.Line}}() {
                #line {{block.Line + head.Count('\n')}} "{{block.Page}}"
                {{block.Code[head.Length..]}}
                return null;
                {{functions}}
                }
                """;
        }

        return $"{usings}class Page{number} {{\n{functions}\n}}";
    }
}
