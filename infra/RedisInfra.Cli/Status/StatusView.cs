using System.Text.Encodings.Web;
using System.Text.Json;
using Spectre.Console;
using static RedisInfra.Cli.Status.Cells;

namespace RedisInfra.Cli.Status;

/// <summary>A stack's Redis as tables for people, or as one JSON document.</summary>
internal static class StatusView
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static string ToJson(StackStatus stack) =>
        JsonSerializer.Serialize(
            new
            {
                stack.Ok,
                stack.Clusters,
                stack.Servers,
                stack.Pools,
                stack.Sentinels,
                stack.Ensembles,
                stack.Backups,
                stack.Findings,
                stack.Warnings,
            },
            s_json);

    public static void Show(IAnsiConsole console, StackStatus stack)
    {
        if (stack.IsEmpty)
            console.WriteLine("The stack has no Redis.");

        foreach (var finding in stack.Findings.Concat(stack.Warnings))
            console.WriteLine(finding);

        if (!stack.Servers.IsEmpty)
            console.Write(PlainViews.Render(stack.Servers));

        foreach (var pool in stack.Pools)
        {
            console.Write(PlainViews.Render(pool));
            foreach (var finding in pool.Findings)
                console.WriteLine($"  {finding}");
        }

        foreach (var ensemble in stack.Ensembles)
        {
            console.Write(PlainViews.Render(ensemble));
            foreach (var finding in ensemble.Findings)
                console.WriteLine($"  {finding}");
        }

        SentinelStatusView.Show(console, stack.Sentinels);
        Show(console, stack.Clusters);
        if (!stack.Backups.IsEmpty)
            console.Write(BackupStatus.ToTable(stack.Backups));
    }

    public static void Show(IAnsiConsole console, IReadOnlyList<ClusterStatus> clusters)
    {
        foreach (var cluster in clusters)
        {
            console.Write(ToTable(cluster));
            foreach (var finding in cluster.Findings)
                console.WriteLine($"  {finding}");
        }
    }

    private static Table ToTable(ClusterStatus cluster)
    {
        var table = new Table().Border(TableBorder.Rounded)
            .Title($"{Markup.Escape(cluster.Name)}: {Health(cluster.Ok)}, {cluster.SlotsAssigned} of 16384 slots");
        table.AddColumns("node", "role");
        table.AddNumberColumns("shard", "slots", "keys", "memory", "lag");
        table.AddColumns("link", "state");
        var members = cluster.Members
            .OrderBy(member => member.Shard)
            .ThenBy(member => member.Role, StringComparer.Ordinal)
            .ThenBy(member => member.Node, StringComparer.Ordinal);
        foreach (var member in members)
        {
            table.AddRow(
                Markup.Escape(member.Node), member.Role, Number(member.Shard), Number(member.Slots),
                Number(member.Keys), Bytes(member.MemoryBytes), Bytes(member.LagBytes), member.Link,
                State(member.State));
        }

        return table;
    }
}
