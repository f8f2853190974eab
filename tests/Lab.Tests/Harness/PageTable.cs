using RedisInfra.Cli.Common;

namespace Lab.Tests.Harness;

/// <summary>A table of a benchmark's results. An aborted run keeps the rows that it has added.</summary>
/// <param name="name">The words after "bench" in the comment that marks the table's place.</param>
/// <param name="columns">The headings.</param>
internal sealed class PageTable(string name, params string[] columns)
{
    private readonly List<string> _lines = [Row(columns), $"|{string.Concat(columns.Select(_ => "---|"))}"];

    public static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";

    /// <summary>
    /// Saves a table, and replaces it on the page of benchmarks, if <c>redisinfra bench</c> has asked for that.
    /// </summary>
    public static async Task WriteAsync(string name, string table)
    {
        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") != "1")
            return;
        var folder = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), "redisinfra-bench"));
        var fileName = name.Replace(": ", "-", StringComparison.Ordinal);
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, $"{fileName}.md"), $"{table}\n");

        var file = Path.Combine(Repository.Root, "docs/explanation/benchmarks.md");
        var page = await File.ReadAllTextAsync(file);
        var marker = $"<!-- bench {name} -->";
        var start = page.IndexOf(marker, StringComparison.Ordinal);
        // The page only shows a selection of the tables.
        if (start < 0)
            return;
        var end = page.IndexOf("<!-- end -->", start, StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, $"{page[..start]}{marker}\n\n{table}\n\n{page[end..]}");
    }

    public Task AddAsync(params string[] cells)
    {
        _lines.Add(Row(cells));
        return WriteAsync(name, string.Join('\n', _lines));
    }
}
