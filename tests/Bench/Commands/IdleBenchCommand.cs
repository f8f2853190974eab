using System.CommandLine;
using System.Globalization;
using RedisInfra.Bench.Idle;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench idle</c>.</summary>
internal static class IdleBenchCommand
{
    private const int DefaultSeconds = 60;

    public static Command Create(IAnsiConsole console)
    {
        var seconds = NumberOption.Create(
            "--seconds", $"How long each is measured. Default: {DefaultSeconds}.", 1, 3600);
        var only = new Option<string[]>("--only") { Description = "Only these, by their names in the table." };
        only.AcceptOnlyFromAmong([.. IdleKind.All.Select(kind => kind.Name)]);
        var command = new Command("idle", "What pods that do nothing cost their node, for each topology, beside plain "
            + "Redis pods with the usual probes. Needs the lab, and a machine that does nothing else.")
        {
            seconds.Option, only,
        };
        command.SetAction((parsed, token) =>
        {
            var findings = new Findings();
            var time = TimeSpan.FromSeconds(seconds.Read(parsed, findings) ?? DefaultSeconds);
            findings.ThrowIfAny();
            var names = parsed.GetValue(only) ?? [];
            return RunAsync(
                console, [.. IdleKind.All.Where(kind => names.Length == 0 || names.Contains(kind.Name))], time, token);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        IAnsiConsole console, IReadOnlyList<IdleKind> kinds, TimeSpan time, CancellationToken cancellationToken)
    {
        // As a preview: no lab is made for it.
        var request = new ClusterRequest("preview", null, null, Yes: false, MayAsk: false, _ => { });
        var context = await new ClusterChooser(new LocalMachine(console)).EnsureAsync(request, cancellationToken);
        if (context is null || !await IdleBench.IsHereAsync(cancellationToken))
        {
            throw new DiagnosticException(LabErrors.NotInTheLab.At(
                "bench idle", "The benchmark needs a Kubernetes whose pods run on this machine.",
                remedy: "Run `./redisinfra lab up`."));
        }

        var bench = new IdleBench(time);
        var costs = new List<IdleCost>();
        try
        {
            foreach (var kind in kinds)
            {
                console.WriteLine($"{kind.Name}: the machine without it, then with it");
                costs.Add(await bench.MeasureAsync(kind, cancellationToken));
            }

            return ExitCodes.Done;
        }
        finally
        {
            console.Write(ToTable(costs));
        }
    }

    internal static Table ToTable(IReadOnlyList<IdleCost> costs)
    {
        var table = new Table().Border(TableBorder.Rounded).AddColumn("idle");
        string[] numbers =
        [
            "pods", "% of a core, each", "of it in its containers", "new processes/s", $"of {IdleKind.ExecProbes}",
            $"of {IdleKind.TcpProbes}", "% without them", "agent, MB", "agent, of its server",
        ];
        foreach (var number in numbers)
            table.AddColumn(new TableColumn(number).RightAligned());

        foreach (var cost in costs)
        {
            table.AddRow(
                cost.Name, $"{cost.Pods}", Number(cost.Percent, "0.0"), Number(cost.PercentInside, "0.0"),
                Number(cost.ProcessesPerSecond, "0"), Ratio(IdleKind.ExecProbes), Ratio(IdleKind.TcpProbes),
                Number(100 * (cost.Without.Busy / cost.Without.Elapsed), "0"),
                cost.AgentBytes is { } bytes ? Number(bytes / 1e6, "0.0") : "",
                cost.AgentShare is { } share ? Number(share, "0.0x") : "");

            string Ratio(string name) => costs.FirstOrDefault(other => other.Name == name) is { } other
                ? Number(cost.Percent / other.Percent, "0.00x") : "";
        }

        return table;
    }

    private static string Number(double value, string format) => value.ToString(format, CultureInfo.InvariantCulture);
}
