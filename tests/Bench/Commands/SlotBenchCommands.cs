using System.CommandLine;
using RedisInfra.Bench.Cluster;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Options;
using RedisInfra.Components;
using RedisInfra.Tests;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench rebalance</c> and <c>bench size</c>.</summary>
internal sealed class SlotBenchCommands(IAnsiConsole console)
{
    private static readonly ServerBuild s_valkey = new(TestServers.Valkey91);
    private static readonly ServerBuild s_redis8 = new(TestServers.Redis88);

    private static readonly Work[] s_works =
    [
        new("valkey-4", "Valkey 9, 3 to 4", all => new MoveBench(all, s_valkey, 3, 4).RunAsync),
        new("valkey-32", "Valkey 9, 24 to 32", all => new MoveBench(all, s_valkey, 24, 32).RunAsync),
        new("redis8-4", "Redis 8, 3 to 4", all => new MoveBench(all, s_redis8, 3, 4).RunAsync),
        new("redis-4", "Redis 7, 3 to 4", all => new MoveBench(all, ServerBuild.System, 3, 4).RunAsync),
        new("redis-32", "Redis 7, 24 to 32", all => new MoveBench(all, ServerBuild.System, 24, 32).RunAsync),
        new("up-8", "up, Redis 8, 50 ms / 0 ms", all => new DistanceBench(all, Images.Redis).RunAsync),
        new("up-7", "up, Redis 7, 50 ms / 0 ms",
            all => new DistanceBench(all, "docker.io/lab/redis:7.0-debian12").RunAsync),
    ];

    private readonly NumberOption _keys = NumberOption.Create("--keys", "How many keys. Default: 1000000.", 100, 1e8);
    private readonly NumberOption _runs = NumberOption.Create("--runs", "Runs of each side. Default: 5.", 1, 100);

    private readonly Option<string?> _build = new("--build")
    {
        Description = "Measure the Bench.dll in this folder, such as an earlier version. Not for the rows of up.",
    };

    public Command Rebalance()
    {
        var only = new Option<string[]>("--only") { Description = "Only these rows. The rows of up need the lab." };
        only.AcceptOnlyFromAmong([.. s_works.Select(work => work.Id)]);
        var command = new Command("rebalance", "Moving slots beside redis-cli and valkey-cli, and with a distant up.")
        {
            only, _keys.Option, _runs.Option, _build,
        };
        string[] columns = ["ours / theirs", "time, s", "p99, ms", "longest wait, ms"];
        command.SetAction((parsed, token) => ShowAsync(parsed, columns, async (options, table) =>
        {
            var ids = parsed.GetValue(only) ?? [];
            foreach (var work in s_works.Where(work => ids is [] || ids.Contains(work.Id)))
            {
                console.WriteLine(work.Name);
                if (work.Id.StartsWith("up", StringComparison.Ordinal) && !await LabScripts.IsUpAsync(token))
                    table.AddRow(work.Name, "not measured: run ./redisinfra lab up");
                else
                    table.AddRow([work.Name, .. (await work.Bench(options)(token)).Cells()]);
            }
        }, token));
        return command;
    }

    public Command Size()
    {
        var masters = new Option<int[]>("--masters")
        {
            Description = "The sizes of the cluster, from 4 on.",
            DefaultValueFactory = _ => [4, 32, 100],
        };
        var command = new Command("size", "Forming, growing, checking and shrinking clusters of up to 100 masters.")
        {
            masters, _keys.Option, _build,
        };
        command.SetAction((parsed, token) => ShowAsync(parsed, SizeBench.Columns, async (options, table) =>
        {
            foreach (var size in parsed.GetRequiredValue(masters))
                (await SizeBench.RunAsync(options, size, token)).ForEach(row => table.AddRow(row));
        }, token));
        return command;
    }

    /// <summary>Shows the rows that were measured, also if a later one fails.</summary>
    private async Task<int> ShowAsync(
        ParseResult parsed, string[] columns, Func<SlotBenchOptions, Table, Task> measure,
        CancellationToken cancellationToken)
    {
        var findings = new Findings();
        var options = new SlotBenchOptions(
            _keys.ReadWhole(parsed, findings) ?? 1_000_000, _runs.ReadWhole(parsed, findings) ?? 5,
            parsed.GetValue(_build) ?? AppContext.BaseDirectory, console.WriteLine);
        findings.ThrowIfAny();
        await LabScripts.RunAsync("packages.sh", ["redis-server", "redis-tools"], console.WriteLine, cancellationToken);
        var table = new Table().Border(TableBorder.Markdown).AddColumns(columns);
        try
        {
            await measure(options, table);
            return ExitCodes.Done;
        }
        finally
        {
            console.Write(table);
        }
    }

    private sealed record Work(
        string Id, string Name, Func<SlotBenchOptions, Func<CancellationToken, Task<Comparison>>> Bench);
}
