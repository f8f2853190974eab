using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

/// <summary>The C# of the documentation compiles, and its stack files are accepted.</summary>
public sealed class DocumentedCodeTests
{
    [Fact]
    public void CSharp_OfEveryPage_Compiles()
    {
        var blocks = DocumentedCode.Blocks.Where(block => block.Language == "csharp").ToList();

        Assert.Contains(blocks, block => block.Code.Contains("\"quick-start\""));
        DocumentedCode.Compiles(blocks, File.ReadAllText(Path.Combine(Baseline.Root, "examples/testing/Mocks.cs")));
    }

    /// <summary>A block is a whole stack file, or the deployments in one.</summary>
    [Fact]
    public async Task StackFile_OfEveryPage_IsAccepted()
    {
        var blocks = DocumentedCode.Blocks.Where(DocumentedCode.IsStackFile).ToList();
        var findings = new List<string>();
        foreach (var block in blocks)
        {
            try
            {
                await DocumentedCode.ReadStackFileAsync(block);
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
}
