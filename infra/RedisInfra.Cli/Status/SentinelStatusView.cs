using Spectre.Console;
using static RedisInfra.Cli.Status.Cells;

namespace RedisInfra.Cli.Status;

/// <summary>Sets with Sentinels as tables for people.</summary>
internal static class SentinelStatusView
{
    public static void Show(IAnsiConsole console, IReadOnlyList<SentinelStatus> sets)
    {
        foreach (var set in sets)
        {
            console.Write(Servers(set));
            console.Write(Sentinels(set));
            foreach (var finding in set.Findings)
                console.WriteLine($"  {finding}");
        }
    }

    private static Table Servers(SentinelStatus set)
    {
        var state = Health(set.Ok);
        var master = set.Master is null ? "no master that all agree on" : $"master {Markup.Escape(set.Master)}";
        var table = new Table().Border(TableBorder.Rounded).Title($"{Markup.Escape(set.Name)}: {state}, {master}");
        table.AddColumns("node", "role");
        table.AddNumberColumns("keys", "memory", "lag");
        table.AddColumns("link", "state");
        foreach (var row in set.Servers)
        {
            table.AddRow(
                Markup.Escape(row.Node), row.Role, Number(row.Keys),
                Bytes(row.MemoryBytes), Bytes(row.LagBytes), row.Link, State(row.State));
        }

        return table;
    }

    private static Table Sentinels(SentinelStatus set)
    {
        var table = new Table().Border(TableBorder.Rounded);
        table.AddColumns("sentinel", "names");
        table.AddNumberColumns("quorum", "others", "replicas");
        table.AddColumn("state");
        foreach (var row in set.Sentinels)
        {
            table.AddRow(Markup.Escape(row.Node), Markup.Escape(row.Master), Number(row.Quorum), Number(row.Others),
                Number(row.Replicas), State(row.State));
        }

        return table;
    }
}
