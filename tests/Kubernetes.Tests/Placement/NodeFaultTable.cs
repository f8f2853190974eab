using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Placement;

/// <summary>The table of node faults in docs/explanation/reliability.md.</summary>
internal sealed class NodeFaultTable
{
    private const string Start = "<!-- NodeFaultSoakTests writes the table from here -->";
    private const string End = "<!-- to here -->";

    private static readonly string[] s_columns =
    [
        "fault", "topology", "masters on the node", "new master after", "longest wait", "lost writes", "whole after",
        "result",
    ];

    private readonly List<string> _lines = [Format(s_columns), Format(s_columns.Select(_ => "---"))];

    /// <summary>Has the rows so far, so that a run that is aborted isn't lost.</summary>
    public static string ProgressFile { get; } = Path.Combine(Path.GetTempPath(), "redisinfra-node-faults.md");

    public async Task AddAsync(IEnumerable<string[]> rows)
    {
        foreach (var row in rows)
        {
            _lines.Add(Format(row));
            Console.WriteLine(Format(row));
        }

        await File.WriteAllLinesAsync(ProgressFile, _lines);
    }

    public async Task WriteToPageAsync()
    {
        var file = Path.Combine(Repository.Root, "docs/explanation/reliability.md");
        var page = await File.ReadAllTextAsync(file);
        var start = page.IndexOf(Start, StringComparison.Ordinal);
        var end = page.IndexOf(End, StringComparison.Ordinal);
        Assert.True(start >= 0 && end > start, $"{file} lacks the markers of the table");
        await File.WriteAllTextAsync(file, $"{page[..start]}{Start}\n\n{string.Join('\n', _lines)}\n\n{page[end..]}");
    }

    private static string Format(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";
}
