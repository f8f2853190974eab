using System.CommandLine;
using RedisInfra.Bench.Backups;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench backup</c>.</summary>
internal static class BackupBenchCommand
{
    private static readonly (string Name, Func<BackupBenchRow, double?> Of)[] s_figures =
    [
        ("backup, s", row => row.Backup),
        ("redis-cli --rdb and upload, s", row => row.RdbAndUpload),
        ("  ratio", row => row.Backup / row.RdbAndUpload),
        ("longest wait of a writer, s", row => row.LongestWait),
        ("restore into 3 shards, s", row => row.SameShapeRestore),
        ("restore into 5 shards, s", row => row.Restore),
        ("redis-cli --cluster import, s", row => row.Import),
        ("  ratio", row => row.Restore / row.Import),
        ("loading the files directly, s", row => row.Load),
        ("  ratio for 3 shards", row => row.SameShapeRestore / row.Load),
        ("  ratio for 5 shards", row => row.Restore / row.Load),
        ("agent in a backup, MiB", row => row.BackupAgent),
        ("agent in a restore, MiB", row => row.RestoreAgent),
        ("rclone, MiB", row => row.Rclone),
    ];

    public static Command Create(IAnsiConsole console)
    {
        var keys = NumberOption.Create("--keys", "How many keys. Default: 1000000.", 1000, 100_000_000);
        var bytes = NumberOption.Create("--value-bytes", "The size of a value. Default: 100.", 32, 1_000_000);
        var rounds = NumberOption.Create("--rounds", "How often. Default: 3.", 1, 100);
        var import = new Option<bool>("--import")
        {
            Description = "Also time redis-cli --cluster import, which takes minutes in each round.",
        };
        var shared = new ServerBenchOptions("The servers");
        var command = new Command("backup", "A backup of 3 shards and its restore into 3 and 5, beside redis-cli.")
        {
            keys.Option, bytes.Option, rounds.Option, import, shared.Server, CommonOptions.Json,
        };
        command.SetAction(async (parsed, token) =>
        {
            var findings = new Findings();
            var (count, size, times) = (
                keys.ReadWhole(parsed, findings) ?? 1_000_000, bytes.ReadWhole(parsed, findings) ?? 100,
                rounds.ReadWhole(parsed, findings) ?? 3);
            findings.ThrowIfAny();
            var bench = new BackupBench(await shared.GetBuildAsync(parsed, token), count, size, token)
            {
                TimesImport = parsed.GetValue(import),
            };
            return await RunAsync(bench, times, new BenchOutput(console, parsed));
        });
        return command;
    }

    private static async Task<int> RunAsync(BackupBench bench, int rounds, BenchOutput output)
    {
        List<BackupBenchRow> rows = [];
        while (rows.Count < rounds)
        {
            output.Report($"round {rows.Count + 1} of {rounds}");
            rows.Add(await bench.RunAsync());
        }

        foreach (var (name, of) in s_figures)
        {
            var sorted = rows.Select(of).OfType<double>().Order().ToList();
            if (sorted.Count == 0)
                continue;
            output.Report(FormattableString.Invariant(
                $"{name,-46} {sorted[sorted.Count / 2],7:0.00} ({sorted[0]:0.00} to {sorted[^1]:0.00})"));
        }

        output.Write(new { Rows = rows });
        return ExitCodes.Done;
    }
}
