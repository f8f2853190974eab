using System.Text.RegularExpressions;

namespace RedisInfra.Tests;

/// <summary>A fenced block of a Markdown page.</summary>
/// <param name="Page">The file.</param>
/// <param name="Line">The number of its first line of code.</param>
/// <param name="Section">The heading above it.</param>
/// <param name="Lead">The last line of text before it.</param>
/// <param name="Language">The word after the fence.</param>
/// <param name="Code">Without the indentation of the fence.</param>
internal sealed record CodeBlock(string Page, int Line, string Section, string Lead, string Language, string Code)
{
    public static IEnumerable<CodeBlock> Read(string page)
    {
        var text = File.ReadAllText(page);
        var fence = new Regex(@"^(?<indent> *)```(?<language>\w*)\n(?<code>(?s:.*?))^ *```$", RegexOptions.Multiline);
        return
            from Match block in fence.Matches(text)
            let before = text[..block.Index].Split('\n')
            select new CodeBlock(
                page,
                before.Length + 1,
                before.LastOrDefault(line => line.StartsWith("## ", StringComparison.Ordinal))?[3..] ?? "",
                before.LastOrDefault(line => line.Length > 0) ?? "",
                block.Groups["language"].Value,
                Regex.Replace(block.Groups["code"].Value, $"(?m)^{block.Groups["indent"].Value}", ""));
    }
}
