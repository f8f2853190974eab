using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cost;

/// <summary>
/// Shows what the deployments of a stack cost and hold: a table of those that change, with the total of the stack.
/// If none changes, one line has the total. A stack without deployments has no report.
/// </summary>
public sealed class CostReport
{
    private const string Heading = $"{FootprintChange.Title} (CPU and memory are requests):";
    private const string Indent = "    ";
    private const string Gap = "  ";

    private readonly List<DeploymentCost> _deployments;
    private readonly TotalsChange _stack;

    public CostReport(IEnumerable<DeploymentCost> deployments)
    {
        _deployments = [.. deployments.OrderBy(deployment => deployment.Name, StringComparer.Ordinal)];
        _stack = Sum(_deployments);
    }

    private IEnumerable<DeploymentCost> Changed => _deployments.Where(deployment => deployment.Change.HasChanges);

    private IEnumerable<string> Notes =>
        Changed.SelectMany(deployment => deployment.Change.Notes.Select(note => $"{deployment.Name}: {note}"));

    /// <summary>The report for a terminal, after an empty line.</summary>
    /// <param name="width">The terminal's width. The columns that don't fit continue in another table.</param>
    public string ToText(int width = int.MaxValue)
    {
        if (!Changed.Any())
            return Unchanged();

        var lines = Table(Rows(), width - Indent.Length).Concat(Notes);
        return $"\n{Heading}\n{string.Concat(lines.Select(line => $"{Indent}{line.TrimEnd()}\n"))}";
    }

    /// <summary>The report for a pull request, after an empty line.</summary>
    public string ToMarkdown()
    {
        if (!Changed.Any())
            return Unchanged();

        var rows = Rows();
        var table = rows.Select(row => $"| {string.Join(" | ", row)} |\n").ToList();
        table.Insert(1, $"|{string.Concat(rows[0].Select(_ => "---|"))}\n");
        var notes = Notes.Any() ? $"\n{string.Concat(Notes.Select(note => $"- {note}\n"))}" : "";
        return $"\n{Heading}\n\n{string.Concat(table)}{notes}";
    }

    private static IEnumerable<string> Table(List<string[]> rows, int width)
    {
        var widths = rows[0].Select((_, column) => rows.Max(row => row[column].Length)).ToList();
        var columns = widths.Count;
        // Each table has the names, and at least one more column.
        while (columns > 2 && Line(rows[0]).Length > width)
            columns--;

        var rest = rows.Select(row => row[columns..].Prepend(row[0]).ToArray()).ToList();
        return rows.Select(Line).Concat(columns < widths.Count ? Table(rest, width) : []);

        string Line(string[] row) =>
            string.Join(Gap, row.Take(columns).Select((cell, column) => cell.PadRight(widths[column])));
    }

    private static TotalsChange Sum(IEnumerable<DeploymentCost> deployments) =>
        TotalsChange.Sum(deployments.Select(deployment => deployment.Change.Totals));

    private string Unchanged()
    {
        if (_deployments.Count == 0)
            return "";

        var keptPvcs = _deployments.Sum(deployment => deployment.Change.KeptAfter.Count);
        var hasJobs = _deployments.Any(deployment => deployment.Change.After.Backup is not null);
        var included = keptPvcs > 0 ? $" That includes {Amounts.Count(keptPvcs, "PVC")} of removed servers." : "";
        var excluded = hasJobs ? " The Jobs of backups add to that while they run." : "";
        return $"\n{FootprintChange.Title} stay the same: {_stack}.{included}{excluded}\n";
    }

    /// <summary>The cells of the table, beginning with the headings.</summary>
    private List<string[]> Rows()
    {
        var columns = Measure.All.Where(_stack.Has).ToList();
        string[] headings = ["deployment", .. columns.Select(measure => measure.Heading)];
        var rows = new List<string[]> { headings };
        rows.AddRange(Changed.Select(deployment => Row(deployment.Name, deployment.Change.Totals)));

        var unchanged = _deployments.Where(deployment => !deployment.Change.HasChanges).ToList();
        if (unchanged.Count > 0)
            rows.Add(Row($"{Amounts.Count(unchanged.Count)} unchanged", Sum(unchanged)));
        if (_deployments.Count > 1)
            rows.Add(Row("whole stack", _stack));
        return rows;

        string[] Row(string name, TotalsChange totals) =>
            [name, .. columns.Select(measure => totals.Has(measure) ? totals.Format(measure) : "-")];
    }
}

/// <summary>What an update does to the footprint of the deployment with this name.</summary>
public sealed record DeploymentCost(string Name, FootprintChange Change);
