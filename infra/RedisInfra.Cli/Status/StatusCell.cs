using System.Globalization;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>A value in a table. An unknown value is an empty cell for people, and null in JSON.</summary>
/// <param name="Column">The heading of its column.</param>
/// <param name="Value">The value in JSON.</param>
/// <param name="Text">The value for people.</param>
internal sealed record StatusCell(string Column, object? Value, string Text)
{
    private const string StateColumn = "state";

    /// <summary>The name in JSON.</summary>
    public string Key { get; init; } = Column;

    public bool IsNumber { get; init; }

    /// <summary>Whether people don't see the column if no row has a value in it.</summary>
    public bool IsHiddenIfEmpty { get; init; }

    /// <summary>Whether this is a state other than "ok".</summary>
    public bool IsFault => Column == StateColumn && Text != "ok";

    public static StatusCell Word(string column, string? value) => new(column, value, value ?? "");

    public static StatusCell Number(string column, long? value) =>
        new(column, value, value?.ToString(CultureInfo.InvariantCulture) ?? "") { IsNumber = true };

    public static StatusCell Bytes(string column, long? value) =>
        new(column, value, value is { } bytes ? Amounts.Bytes(bytes) : "") { Key = $"{column}Bytes", IsNumber = true };

    public static StatusCell State(string state) => Word(StateColumn, state);

    /// <summary>The state of a replica's link to its master; "" for a master.</summary>
    public static string LinkOf(bool isMaster, bool isLinkUp)
    {
        if (isMaster)
            return "";
        return isLinkUp ? "up" : "down";
    }

    /// <summary>The markup of a state or a level, which is only green if it is "ok".</summary>
    public static string Colored(string state) => state == "ok" ? "[green]ok[/]" : $"[red]{Markup.Escape(state)}[/]";

    /// <param name="title">The title, as markup.</param>
    /// <param name="rows">Rows with the same columns.</param>
    public static Table ToTable(string title, IReadOnlyList<StatusCell[]> rows)
    {
        var table = new Table().Border(TableBorder.Rounded).Title(title);
        var shown = rows.SelectMany(row => row).Where(cell => !cell.IsHiddenIfEmpty || cell.Value is not null)
            .Select(cell => cell.Column).ToHashSet();
        foreach (var cell in rows.Take(1).SelectMany(row => row).Where(cell => shown.Contains(cell.Column)))
            table.AddColumn(new TableColumn(cell.Column) { Alignment = cell.IsNumber ? Justify.Right : Justify.Left });
        foreach (var row in rows)
            table.AddRow(row.Where(cell => shown.Contains(cell.Column)).Select(cell => cell.ToMarkup()).ToArray());
        return table;
    }

    private string ToMarkup() => Column == StateColumn ? Colored(Text) : Markup.Escape(Text);
}
