using System.Globalization;
using Spectre.Console;
using static RedisInfra.Cli.Status.Cells;

namespace RedisInfra.Cli.Status;

/// <summary>Single servers, pools and ensembles as tables.</summary>
internal static class PlainViews
{
    public static Table Render(IEnumerable<ServerStatus> servers)
    {
        var table = new Table().Border(TableBorder.Rounded).Title("single servers");
        table.AddColumns("name", "endpoint");
        table.AddNumberColumns("pods", "keys", "memory");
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
        var openness = pool.IsOpen is true ? "open" : "closed";
        var ring = pool.Generation is { } generation
            ? $"generation {generation} is {openness}"
            : "no shard reports its ring";
        var table = new Table().Border(TableBorder.Rounded).Title(
            $"{Markup.Escape(pool.Name)}: {Health(pool.Ok)}, "
            + $"{pool.ProxiesReady} of {pool.Proxies} proxies serve, {ring}");
        table.AddColumn("shard");
        table.AddNumberColumns("weight", "share", "keys", "memory");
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
            $"{Markup.Escape(ensemble.Name)}: {Health(ensemble.Ok)}, {votes}");
        table.AddColumns("node", "role", "votes");
        table.AddNumberColumns("lag", "waiting", "nodes", "data");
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
}
