using System.Text.RegularExpressions;

namespace RedisInfra.Stacks.Tests.Upgrades;

/// <summary>The baseline's examples and documented code, after the changes that the changelog asks of users.</summary>
internal static class RecordedPrograms
{
    private const string Sample = "programs.md";

    public static CodeBlock Features =>
        BlockOf(Path.Combine(Baseline.Root, "tests/RedisInfra.Stacks.Tests/Upgrades/features.yaml"));

    /// <summary>Each example file and each block of a page, with the path that it came from.</summary>
    public static async Task<List<CodeBlock>> ReadAsync()
    {
        await Baseline.RecordAsync(Sample, () => Task.FromResult(Today().Select(Format)));
        Baseline.RequireRecorded(Baseline.PathOf(Sample));
        return
        [
            .. from block in CodeBlock.Read(Baseline.PathOf(Sample))
               select block with { Page = block.Section, Code = Upgrade(block.Code, Baseline.UpgradeSteps) },
        ];
    }

    /// <summary>
    /// Follows the rows of the steps' table. "| `Old` | `New` |" replaces a text, and "| `Old` | Remove it. |" removes
    /// the lines that have it.
    /// </summary>
    public static string Upgrade(string code, string steps)
    {
        foreach (Match row in Regex.Matches(steps, @"(?m)^\| `(?<old>[^`]+)` \| (`(?<new>[^`]+)`|Remove)"))
        {
            var old = $@"(?<!\w){Regex.Escape(row.Groups["old"].Value)}(?!\w)";
            code = row.Groups["new"].Success
                ? Regex.Replace(code, old, _ => row.Groups["new"].Value)
                : Regex.Replace(code, $@"(?m)^.*{old}.*\n", "");
        }

        return code;
    }

    private static IEnumerable<CodeBlock> Today()
    {
        var examples = Directory.GetDirectories(Path.Combine(Baseline.Root, "examples"));
        var files =
            from folder in examples.Append(Baseline.Root)
            from file in Directory.GetFiles(folder, "*.cs").Concat(Directory.GetFiles(folder, "Pulumi.*.yaml"))
            select BlockOf(file);
        var documented = DocumentedCode.Blocks
            .Where(block => block.Language == "csharp" || DocumentedCode.IsStackFile(block));
        return files.Append(Features).Concat(documented).OrderBy(block => block.Page, StringComparer.Ordinal);
    }

    private static CodeBlock BlockOf(string file) =>
        new(file, Line: 1, Section: "", Lead: "", file.EndsWith(".cs") ? "csharp" : "yaml", File.ReadAllText(file));

    private static string Format(CodeBlock block) =>
        $"## {Path.GetRelativePath(Baseline.Root, block.Page)}\n\n```{block.Language}\n{block.Code}```\n";
}
