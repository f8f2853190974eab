using System.CommandLine;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Commands;

/// <summary>
/// Runs a cluster command, and turns exceptions into an exit code, a message and, with --json, a document.
/// </summary>
internal static class CommandRun
{
    public static async Task<int> RunAsync(
        IAnsiConsole console, ParseResult parsed, TimeSpan? timeout,
        Func<CommandOutput, CancellationToken, Task<int>> work, CancellationToken cancellationToken)
    {
        var output = new CommandOutput(console, parsed);
        using var limit = timeout is { } time ? new CancellationTokenSource(time) : new CancellationTokenSource();
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            return await work(output, linked.Token);
        }
        catch (Exception exception) when (Outcome(exception, limit.IsCancellationRequested) is { } outcome)
        {
            output.ReportFailure(outcome.Message);
            output.Write(Document(exception, outcome.Message));
            return outcome.ExitCode;
        }
    }

    /// <summary>The exit code and the message for an exception; null for a bug of ours.</summary>
    private static (int ExitCode, string Message)? Outcome(Exception exception, bool hasTimedOut) => exception switch
    {
        DiagnosticException => (ExitCodes.Refused, exception.Message),
        OperationCanceledException when hasTimedOut => (ExitCodes.Failed, "not finished within --timeout"),
        OperationCanceledException => (ExitCodes.Failed, "cancelled"),
        StoppedException => (ExitCodes.Failed, exception.Message),
        _ when exception.IsRequestFailure() => (ExitCodes.Failed, exception.Message),
        _ => null,
    };

    private static object Document(Exception exception, string message)
    {
        var progress = (exception as MoveStoppedException)?.Progress;
        var findings = (exception as DiagnosticException)?.Diagnostics ?? (exception as StoppedException)?.Diagnostics;
        return new
        {
            Error = message,
            Diagnostics = (findings ?? []).Select(FindingItem.From),
            Done = progress is null ? null : new { Slots = progress.SlotsDone, Keys = progress.KeysDone },
            Left = progress is null ? null : new
            {
                Slots = progress.SlotsTotal - progress.SlotsDone,
                Keys = Math.Max(0, progress.KeysTotal - progress.KeysDone),
            },
        };
    }
}
