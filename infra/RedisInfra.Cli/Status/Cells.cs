using System.Globalization;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>Formats the cells of the tables of <c>status</c>. An unknown value is an empty cell.</summary>
internal static class Cells
{
    public static void AddNumberColumns(this Table table, params string[] names)
    {
        foreach (var name in names)
            table.AddColumn(new TableColumn(name).RightAligned());
    }

    public static string Health(bool isOk) => isOk ? "[green]ok[/]" : "[red]not ok[/]";

    public static string State(string state) => state == "ok" ? "[green]ok[/]" : $"[red]{Markup.Escape(state)}[/]";

    public static string Bytes(long? value) => value is { } bytes ? Amounts.Bytes(bytes) : "";

    public static string Number(long? value) => value?.ToString(CultureInfo.InvariantCulture) ?? "";

    /// <summary>The state of a replica's link to its master; "" for a master.</summary>
    public static string Link(bool isMaster, bool isLinkUp)
    {
        if (isMaster)
            return "";
        return isLinkUp ? "up" : "down";
    }
}
