using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Harness;

/// <summary>A table on the page of benchmarks. An aborted run keeps the rows that it has added.</summary>
/// <param name="name">The words after "bench" in the comment that marks the table's place.</param>
/// <param name="columns">The headings.</param>
internal sealed class PageTable(string name, params string[] columns)
{
    private readonly List<string> _lines = [Row(columns), $"|{string.Concat(columns.Select(_ => "---|"))}"];

    public static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";

    /// <summary>Replaces a table, if <c>redisinfra bench</c> has asked for that.</summary>
    public static async Task WriteAsync(string name, string table)
    {
        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") != "1")
            return;
        var file = Path.Combine(Repository.Root, "docs/explanation/benchmarks.md");
        var page = await File.ReadAllTextAsync(file);
        var marker = $"<!-- bench {name} -->";
        var start = page.IndexOf(marker, StringComparison.Ordinal);
        Assert.True(start >= 0, $"{file} lacks {marker}");
        var end = page.IndexOf("<!-- end -->", start, StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, $"{page[..start]}{marker}\n\n{table}\n\n{page[end..]}");
    }

    public Task AddAsync(params string[] cells)
    {
        _lines.Add(Row(cells));
        return WriteAsync(name, string.Join('\n', _lines));
    }
}
