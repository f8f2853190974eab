using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Storage;

/// <summary><c>redisinfra repair data [--stack S] [--discard POD] [--yes]</c>.</summary>
internal static class RepairCommands
{
    public static Command Create(IAnsiConsole console)
    {
        var discard = new Option<string?>("--discard")
        {
            Description = "Start this pod empty, and repair no other. Its damaged files stay on the volume.",
            HelpName = "pod",
        };
        var data = new Command("data", "Repair damaged data files, and keep a copy of them.")
        {
            discard, CommonOptions.Yes,
        };
        data.SetAction(async (parsed, cancellationToken) =>
        {
            var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
            await Target.ShowAsync(console, records.Locations, cancellationToken);
            return await RepairAsync(
                console, records, parsed.GetValue(discard), parsed.GetValue(CommonOptions.Yes), cancellationToken);
        });
        return new Command("repair", "Repair servers that can't start.") { CommonOptions.Stack, data };
    }

    internal static async Task<int> RepairAsync(
        IAnsiConsole console, StackRecords records, string? discard, bool yes, CancellationToken cancellationToken)
    {
        var (damaged, others) = await DamagedServers.FindAsync(records, cancellationToken);
        foreach (var finding in others)
            console.WriteLine($"{finding}");
        var hasErrors = others.Exists(finding => finding.Severity == Severity.Error);
        damaged.RemoveAll(server => discard is not null && discard != server.Pod && discard != server.Id);
        if (discard is not null && damaged.Count != 1)
        {
            console.WriteLine($"Nothing was changed: {damaged.Count} damaged servers have a pod named {discard}.");
            if (damaged.Count > 1)
                console.WriteLine($"Name one of {Amounts.List(damaged.Select(server => server.Id))}.");
            return ExitCodes.Failed;
        }

        if (damaged.Count == 0)
        {
            if (hasErrors)
                return ExitCodes.Failed;
            console.WriteLine("No server has damaged files.");
            return ExitCodes.Done;
        }

        foreach (var server in damaged)
            console.WriteLine($"{server}");
        console.WriteLine(
            $"{(discard is null ? "Data that can't be read" : "All its data")} will be lost, unless another server "
            + "has it. A copy of the damaged files stays on each volume.");
        const string Question = "Repair them?";
        var canAsk = console.Profile.Capabilities.Interactive;
        var isConfirmed = yes
            || (canAsk && await Confirmation.AskAsync(console, Question, defaultAnswer: false, cancellationToken));
        if (!isConfirmed)
        {
            console.WriteLine("Nothing was changed. Add --yes to repair them.");
            return ExitCodes.Failed;
        }

        var isDone = !hasErrors;
        // A ZooKeeper server refuses to be repaired before a server whose files have later writes.
        foreach (var server in damaged.OrderByDescending(server => server.ReadableZxid))
        {
            var reply = await DamagedServers.RepairAsync(server, discard is not null, cancellationToken);
            console.WriteLine($"{server.Pod}: {reply.Message}");
            isDone &= reply.Outcome == AgentOutcome.Done;
        }

        return isDone ? ExitCodes.Done : ExitCodes.Failed;
    }
}
