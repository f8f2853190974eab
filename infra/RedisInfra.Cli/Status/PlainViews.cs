using System.Globalization;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>Single servers, pools and ensembles as tables.</summary>
internal static class PlainViews
{
    public static Table Render(IEnumerable<ServerStatus> servers)
    {
        var table = new Table().Border(TableBorder.Rounded).Title("single servers");
        table.AddColumns("name", "endpoint");
        AddNumbers(table, "pods", "keys", "memory");
        table.AddColumns("persistence", "state");
        foreach (var server in servers)
        {
            table.AddRow(
                Markup.Escape(server.Name), Markup.Escape(server.Endpoint), $"{server.PodsReady} of 1",
                Number(server.Keys), Bytes(server.MemoryBytes), Markup.Escape(server.Persistence),
                State(server.State));
        }

        return table;
    }

    public static Table Render(PoolStatus pool)
    {
        var ring = pool.Generation is { } generation
            ? $"generation {generation} is {(pool.IsOpen is true ? "open" : "closed")}" : "no shard reports its ring";
        var table = new Table().Border(TableBorder.Rounded).Title(
            $"{Markup.Escape(pool.Name)}: {(pool.Ok ? "[green]ok[/]" : "[red]not ok[/]")}, "
            + $"{pool.ProxiesReady} of {pool.Proxies} proxies serve, {ring}");
        table.AddColumn("shard");
        AddNumbers(table, "weight", "share", "keys", "memory");
        table.AddColumns("persistence", "state");
        foreach (var shard in pool.Shards)
        {
            table.AddRow(
                Markup.Escape(shard.Name), Number(shard.Weight),
                string.Create(CultureInfo.InvariantCulture, $"{shard.SharePercent:0.0} %"), Number(shard.Keys),
                Bytes(shard.MemoryBytes), Markup.Escape(shard.Persistence), State(shard.State));
        }

        return table;
    }

    public static Table Render(EnsembleStatus ensemble)
    {
        var votes = ensemble.Votes is { } count
            ? $"{count} of {ensemble.Servers.Length} servers vote, configuration {ensemble.Version}"
            : "no server reports who votes";
        var table = new Table().Border(TableBorder.Rounded).Title(
            $"{Markup.Escape(ensemble.Name)}: {(ensemble.Ok ? "[green]ok[/]" : "[red]not ok[/]")}, {votes}");
        table.AddColumns("node", "role", "votes");
        AddNumbers(table, "lag", "waiting", "nodes", "data");
        table.AddColumns("version", "state");
        foreach (var server in ensemble.Servers)
        {
            table.AddRow(
                Markup.Escape(server.Node), server.Role, server.Votes switch { true => "yes", false => "no", _ => "" },
                Number(server.LagChanges), Number(server.OutstandingRequests), Number(server.Nodes),
                Bytes(server.DataBytes), Markup.Escape(server.Version), State(server.State));
        }

        return table;
    }

    private static void AddNumbers(Table table, params string[] names)
    {
        foreach (var name in names)
            table.AddColumn(new TableColumn(name).RightAligned());
    }

    private static string State(string state) => state == "ok" ? "[green]ok[/]" : $"[red]{Markup.Escape(state)}[/]";

    private static string Bytes(long? value) => value is { } bytes ? Amounts.Bytes(bytes) : "";

    private static string Number(long? value) => value?.ToString(CultureInfo.InvariantCulture) ?? "";
}
