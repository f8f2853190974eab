namespace Lab.Tests.Placement;

/// <summary>The results of all node faults, which docs/explanation/reliability.md summarizes.</summary>
internal sealed class NodeFaultTable
{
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

    private static string Format(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";
}
