using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary><c>redisinfra status [--stack S] [--json]</c>: the exit code is the stack's level of health.</summary>
internal static class StatusCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var stack = new Option<string?>("--stack", "-s") { Description = "The stack. Default: the selected one." };
        var json = new Option<bool>("--json", "-j") { Description = "Write one JSON document." };
        var command = new Command(
            "status", "Show the health of a stack's deployments. Exit code 0: ok, 1: failing, 3: at risk, 4: unknown.")
        {
            stack, json,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var records = await StateReader.ReadRecordsAsync(
                ProjectFolder.Read(parsed), parsed.GetValue(stack), cancellationToken);
            await FindClusterAsync(console, records, cancellationToken);
            var status = await StackStatus.ReadAsync(records.Deployments, cancellationToken);
            if (parsed.GetValue(json))
                await parsed.InvocationConfiguration.Output.WriteLineAsync(StatusView.ToJson(status));
            else
                StatusView.Show(console, status);
            return status.ExitCode;
        });
        return command;
    }

    private static async Task FindClusterAsync(
        IAnsiConsole console, StackRecords records, CancellationToken cancellationToken)
    {
        try
        {
            await StateReader.FindClusterAsync(console, records, cancellationToken);
        }
        catch (DiagnosticException failure)
            when (failure.Diagnostics.Any(finding => finding.Is(KubernetesErrors.ApiServerUnreachable)))
        {
            // Each deployment in that cluster reports this itself, and deployments in other clusters are still shown.
        }
    }
}
