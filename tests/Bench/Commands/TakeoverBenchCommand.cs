using System.CommandLine;
using RedisInfra.Bench.Takeover;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Options;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench takeover</c>.</summary>
internal static class TakeoverBenchCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var keys = NumberOption.Create("--keys", "How many keys. Default: 1000000.", 1000, 100_000_000);
        var shared = new ServerBenchOptions("The servers");
        // The measured process.
        var copy = new Option<string[]>("--copy") { Hidden = true, AllowMultipleArgumentsPerToken = true };
        var command = new Command("takeover", "A single server into 3 shards, beside redis-cli --cluster import.")
        {
            keys.Option, shared.Server, copy,
        };
        command.SetAction(async (parsed, token) =>
        {
            var findings = new Findings();
            var count = keys.ReadWhole(parsed, findings) ?? 1_000_000;
            findings.ThrowIfAny();
            await (parsed.GetValue(copy) is [var source, var target] ? TakeoverBench.CopyAsync(source, target, token)
                : RunAsync(console, new(await shared.GetBuildAsync(parsed, token), token), count));
            return ExitCodes.Done;
        });
        return command;
    }

    private static async Task RunAsync(IAnsiConsole console, TakeoverBench bench, int keys)
    {
        var speeds = new List<double>();
        foreach (var (count, isOurs) in new[] { (keys / 4, true), (keys * 2, true), (keys, true), (keys, false) })
        {
            var (run, before, during) = await bench.RunAsync(count, isOurs);
            speeds.Add(count / run.Elapsed.TotalSeconds);
            console.WriteLine(FormattableString.Invariant(
                $"{(isOurs ? "takeover" : "redis-cli")}: {count:N0} keys in {Amounts.Time(run.Elapsed)}, ")
                + FormattableString.Invariant($"{speeds[^1]:N0} a second, {Amounts.Bytes(run.PeakBytes)}, ")
                + FormattableString.Invariant($"p99 {before:0.0} ms before and {during:0.0} ms during it"));
        }

        console.WriteLine(FormattableString.Invariant(
            $"keys a second, ours / theirs: {speeds[^2] / speeds[^1]:0.0}"));
    }
}
