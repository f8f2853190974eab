using System.CommandLine;
using System.Globalization;
using RedisInfra.Bench.Twemproxy;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench pool</c>.</summary>
internal static class PoolBenchCommand
{
    private const int DefaultShards = 108;
    private const int DefaultAdded = 8;
    private const int DefaultKeys = 250_000;

    public static Command Create(IAnsiConsole console)
    {
        var shards = NumberOption.Create("--shards", $"How many shards at first. Default: {DefaultShards}.", 1, 500);
        var added = NumberOption.Create("--added", $"How many shards join. Default: {DefaultAdded}.", 1, 500);
        var keys = NumberOption.Create("--keys", $"How many keys. Default: {DefaultKeys}.", 1000, 100_000_000);
        var shared = new ServerBenchOptions("The servers");
        var command = new Command("pool", "Forming a twemproxy pool of 108 servers and growing it by 8, compared with "
            + "plain MIGRATE.")
        {
            shards.Option, added.Option, keys.Option, shared.Server, shared.Load, CommonOptions.Json,
        };
        command.SetAction(async (parsed, token) =>
        {
            var findings = new Findings();
            var options = new RingBenchOptions
            {
                Build = await shared.GetBuildAsync(parsed, token),
                WithLoad = shared.WithLoad(parsed),
                WithoutLoad = shared.WithoutLoad(parsed),
            };
            options = options with { Keys = keys.ReadWhole(parsed, findings) ?? DefaultKeys };
            var shardCount = shards.ReadWhole(parsed, findings) ?? DefaultShards;
            var addedCount = added.ReadWhole(parsed, findings) ?? DefaultAdded;
            findings.ThrowIfAny();
            return await RunAsync(options, shardCount, addedCount, new BenchOutput(console, parsed), token);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        RingBenchOptions options, int shards, int added, BenchOutput output, CancellationToken cancellationToken)
    {
        var rows = await PoolBench.RunAsync(options, shards, added, output.Report, cancellationToken);
        var peer = rows.Single(row => row.Step == PoolBenchRow.Peer);
        foreach (var row in rows.Where(row => row.Pause is not null))
        {
            output.Report(string.Create(CultureInfo.InvariantCulture,
                $"{row.Step}, relative to {peer.Step}: {row.Elapsed / peer.Elapsed:0.0}x the time, "
                + $"{row.Pause / peer.Elapsed:0.00}x the time without writes, "
                + $"{(double)row.Connections / peer.Connections:0.0}x the connections"));
        }

        output.Write(new { Server = options.Build.Name, options.Keys, Shards = shards, Added = added, Rows = rows });
        return rows.All(row => row.IsWell) ? ExitCodes.Done : ExitCodes.Failed;
    }
}
