using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>
/// Reads the deployments in a stack's state, and finds their cluster as up does. With a namespace in place of a stack,
/// it reads their records.
/// </summary>
internal static class StateReader
{
    public static async Task<StackRecords> ReadAsync(
        IAnsiConsole console, ParseResult parsed, CancellationToken cancellationToken)
    {
        if (NamespaceOptions.Read(parsed) is { } location)
            return await ReadRecordsAsync(location, cancellationToken);

        var stack = await Stack.FindAsync(parsed, cancellationToken);
        var records = await ReadRecordsAsync(stack, cancellationToken);
        foreach (var unreadable in records.All.Except(records.Deployments))
            Terminal.Report($"warning: {unreadable.FormatError} This command leaves {unreadable.QualifiedName} out.");
        await FindClusterAsync(console, records, cancellationToken);
        return records;
    }

    public static async Task<StackRecords> ReadRecordsAsync(Stack stack, CancellationToken cancellationToken)
    {
        var state = await stack.ExportAsync(mayCreate: false, ["--show-secrets"], cancellationToken);
        return StackRecords.From(StateResource.AllIn(state));
    }

    public static async Task<StackRecords> ReadRecordsAsync(PodLocation location, CancellationToken cancellationToken)
    {
        await using var client = await location.ConnectAsync(cancellationToken);
        var deployments = await RecordedDeployments.ReadAsync(client, location, cancellationToken);
        return new(deployments) { Namespace = location.Namespace };
    }

    public static async Task FindClusterAsync(
        IAnsiConsole console, StackRecords records, CancellationToken cancellationToken)
    {
        if (!records.UsesCurrentContext)
            return;

        // Messages go to stderr, because with --json, stdout must be a single document.
        await new ClusterChooser(new LocalMachine(console)).EnsureAsync(
            new ClusterRequest("status", null, null, Yes: false, MayAsk: false, Console.Error.WriteLine),
            cancellationToken);
    }
}
