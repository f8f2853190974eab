using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace RedisInfra.Stacks.Tests;

/// <summary>The C# and the stack files in the documentation.</summary>
internal static class DocumentedCode
{
    /// <summary>What a block needn't repeat.</summary>
    public const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading.Tasks;
        global using Pulumi;
        global using RedisInfra.Components;
        """;

    public static IEnumerable<CodeBlock> Blocks => Directory
        .EnumerateFiles(Path.Combine(Baseline.Root, "docs"), "*.md", SearchOption.AllDirectories)
        .Concat(Directory.EnumerateFiles(Baseline.Root, "README.md", new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = 2,
        }))
        .Distinct()
        .SelectMany(CodeBlock.Read);

    public static bool IsStackFile(CodeBlock block) =>
        block.Language == "yaml" && Regex.IsMatch(block.Code, @"\btopology:|redis-infra:redis:");

    public static Task<ImmutableArray<StackDeployment>> ReadStackFileAsync(CodeBlock block) =>
        Stack.ReadAsync(Stack.DeploymentsOf(block.Code), """{ "twemproxy": "twemproxy:0.5.0" }""");

    /// <param name="files">Whole source files that the blocks may use.</param>
    public static void Compiles(IEnumerable<CodeBlock> blocks, params string[] files)
    {
        string[] sources = [Usings, .. files, .. blocks.GroupBy(block => block.Page).Select(Source)];

        var findings = Compiler.Create(OutputKind.DynamicallyLinkedLibrary, sources).GetDiagnostics()
            .Where(finding => finding.Severity == DiagnosticSeverity.Error).ToList();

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
