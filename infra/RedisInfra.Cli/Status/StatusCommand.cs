using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Storage;
using RedisInfra.Model.Errors;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary><c>redisinfra status [--stack S] [--json]</c>: exit code 1 when something isn't ok.</summary>
internal static class StatusCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var stack = new Option<string?>("--stack", "-s") { Description = "The stack. Default: the selected one." };
        var json = new Option<bool>("--json", "-j") { Description = "Write one JSON document." };
        var command = new Command("status", "Show the health of a stack's deployments.")
        {
            stack, json,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var records = await StateReader.ReadAsync(
                console, ProjectFolder.Read(parsed), parsed.GetValue(stack), cancellationToken);
            var status = await StackStatus.ReadAsync(records, cancellationToken);
            if (parsed.GetValue(json))
                await parsed.InvocationConfiguration.Output.WriteLineAsync(StatusView.ToJson(status));
            else
                StatusView.Show(console, status);
            if (!status.Ok)
                await WarnAsync(records, cancellationToken);

            return status.Ok ? ExitCodes.Done : ExitCodes.Failed;
        });
        return command;
    }

    /// <summary>Names servers that can't read their files, with the command that repairs them.</summary>
    private static async Task WarnAsync(StackRecords records, CancellationToken cancellationToken)
    {
        var (damaged, others) = await DamagedServers.FindAsync(records, cancellationToken);
        foreach (var finding in others)
            await Console.Error.WriteLineAsync(finding.ToString());
        foreach (var server in damaged)
        {
            var finding = CommandLineErrors.DamagedFiles.At(server.Pod, $"Its files are damaged: {server.Damage}.");
            await Console.Error.WriteLineAsync(finding.ToString());
        }
    }
}
