using System.CommandLine;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary><c>redisinfra status [NAME] [--watch] [--json]</c>: the exit code is the level of health.</summary>
internal static class StatusCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var name = new Argument<string?>("name")
        {
            Description = "The deployment. Default: all deployments of the stack or namespace.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var watch = new Option<bool>("--watch", "-w") { Description = "Keep the status current until Ctrl-C." };
        var command = new Command(
            "status", "Show the health of deployments. Exit code 0: ok, 1: failing, 3: at risk, 4: unknown.")
        {
            name, CommonOptions.Stack, NamespaceOptions.Namespace, NamespaceOptions.Context, CommonOptions.Json, watch,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var chosen = parsed.GetValue(name);
            var read = NamespaceOptions.Read(parsed) is { } location
                ? deadline => CheckNamespaceAsync(location, chosen, deadline)
                : CheckOf(console, await Stack.FindAsync(parsed, cancellationToken), chosen);
            var jsonOutput = parsed.GetValue(CommonOptions.Json) ? parsed.InvocationConfiguration.Output : null;
            var output = new StatusOutput(console, jsonOutput);

            var first = await read(cancellationToken);
            if (!parsed.GetValue(watch))
            {
                output.Show(first);
                return first.ExitCode;
            }

            var watcher = new StatusWatcher(read, TimeProvider.System);
            var last = await output.FollowAsync(show => watcher.RunAsync(first, show, cancellationToken));
            return last.ExitCode;
        });
        return command;
    }

    private static async Task<StackStatus> CheckNamespaceAsync(
        PodLocation location, string? name, CancellationToken cancellationToken)
    {
        try
        {
            var records = await StateReader.ReadRecordsAsync(location, cancellationToken);
            return await StackStatus.ReadAsync(records.Choose(name), cancellationToken);
        }
        catch (DiagnosticException failure)
            when (failure is UnreachableException || failure.Has(SharedErrors.RecordUnusable))
        {
            return StackStatus.Unknown(failure.Diagnostics);
        }
    }

    /// <summary>Each check reads the state again, because an update changes what is declared.</summary>
    private static Func<CancellationToken, Task<StackStatus>> CheckOf(IAnsiConsole console, Stack stack, string? name)
    {
        var hasFoundCluster = false;
        return ReadAsync;

        async Task<StackStatus> ReadAsync(CancellationToken cancellationToken)
        {
            // Decrypting the state is slow on purpose, and most checks don't need it.
            var resources = StateResource.AllIn(await stack.ExportAsync(mayCreate: false, [], cancellationToken));
            if (!resources.Any(resource => resource.HasEncryptedLocation || DeployedTakeover.IsIn(resource)))
            {
                var status = await CheckAsync(StackRecords.From(resources), cancellationToken);
                if (!status.Deployments.Any(deployment => deployment.HasDoubtfulSecrets))
                    return status;
            }

            var decrypted = await StateReader.ReadRecordsAsync(stack, cancellationToken);
            return await CheckAsync(decrypted, cancellationToken);
        }

        async Task<StackStatus> CheckAsync(StackRecords all, CancellationToken cancellationToken)
        {
            var records = new StackRecords(all.Choose(name));
            if (!hasFoundCluster)
                await FindClusterAsync(console, records, cancellationToken);
            hasFoundCluster = records.UsesCurrentContext;
            return await StackStatus.ReadAsync(records.All, cancellationToken);
        }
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
