using RedisInfra.Cli.Common;

namespace RedisInfra.Tests;

/// <summary>The examples of docs/reference/clients.md. Each leaves its client in the variable <c>redis</c>.</summary>
internal static class ClientExample
{
    private static readonly CodeBlock[] s_blocks =
        [.. CodeBlock.Read(Path.Combine(Repository.Root, "docs", "reference", "clients.md"))];

    /// <param name="library">The heading of a section.</param>
    /// <param name="topology">The words before one of its blocks, such as "One address".</param>
    public static string Code(string library, string topology)
    {
        var blocks = s_blocks.Where(block => block.Section == library).ToList();
        return blocks[0].Code + blocks.Skip(1).Single(block => block.Lead.Contains(topology)).Code;
    }

    /// <summary>The library's functions for workers and subscribers; "" if the page has none.</summary>
    public static string Loops(string library) => string.Concat(
        s_blocks.Where(block => block.Section == "Workers and subscribers" && block.Lead.Contains(library))
            .Select(block => block.Code));
}
