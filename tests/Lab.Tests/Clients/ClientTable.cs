using System.Globalization;
using static Lab.Tests.Harness.PageTable;

namespace Lab.Tests.Clients;

/// <summary>The results of one journey: a row for each application, and a column for each operation.</summary>
internal sealed class ClientTable
{
    public static TimeSpan Goal { get; } = TimeSpan.FromSeconds(2);

    private readonly List<(string Operation, string Application, Experience Experience)> _cells = [];
    private readonly Dictionary<string, (int Lost, int Doubled)> _writes = [];

    public int Lost => _writes.Values.Sum(writes => writes.Lost);

    /// <summary>An operation with several steps is added once for each step.</summary>
    public void Add(string operation, string application, Experience experience) =>
        _cells.Add((operation, application, experience));

    public void AddWrites(string application, int lost, int doubled) => _writes[application] = (lost, doubled);

    public override string ToString()
    {
        var operations = _cells.Select(cell => cell.Operation).Distinct().ToList();
        string[] header = ["client", .. operations, "lost", "doubled", "exits"];
        List<string> lines = [Row(header), $"|{string.Concat(header.Select(_ => "---|"))}"];
        foreach (var application in _cells.GroupBy(cell => cell.Application))
        {
            var cells = application.GroupBy(cell => cell.Operation, cell => cell.Experience).Select(Format);
            var (lost, doubled) = _writes[application.Key];
            var exits = application.Sum(cell => cell.Experience.Exits);
            lines.Add(Row([application.Key, .. cells, $"{lost}", $"{doubled}", $"{exits}"]));
        }

        return string.Join('\n', lines);
    }

    private static string Format(IEnumerable<Experience> steps)
    {
        var errors = steps.Sum(step => step.Errors.Count);
        var stall = steps.Max(step => step.Stall);
        var cell = string.Create(CultureInfo.InvariantCulture, $"{errors}/{stall.TotalSeconds:0.0}");
        return errors > 0 || stall > Goal ? $"**{cell}**" : cell;
    }
}
