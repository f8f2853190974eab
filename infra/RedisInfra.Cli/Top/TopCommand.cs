using System.CommandLine;
using RedisInfra.Admin.Top;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Top;

/// <summary><c>redisinfra top [NAME]</c>: docs/how-to/monitoring.md.</summary>
internal sealed class TopCommand(IAnsiConsole console)
{
    private readonly Argument<string?> _name = new("name")
    {
        Description = "The deployment. Default: all running Redis deployments of the stack or namespace.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly NumberOption _limit = NumberOption.Create("--limit", "Rows in each table. Default: 10.", 1, 64);

    private readonly NumberOption _loadTime = NumberOption.Duration(
        "--load-time", "How long the load and the hot keys are measured. Default: 5s.", TimeSpan.FromSeconds(1),
        TimeSpan.FromHours(1));

    private readonly NumberOption _scanTime = NumberOption.Duration(
        "--scan-time", "The longest time for scanning the keys of a shard. Default: 10s.", TimeSpan.FromSeconds(1),
        TimeSpan.FromHours(24));

    public Command Create()
    {
        var command = new Command("top", "Show the busiest shards, the largest keys and hash tags, and hot keys.")
        {
            _name, CommonOptions.Stack, CommonOptions.Json, _limit.Option, _loadTime.Option, _scanTime.Option,
            NamespaceOptions.Namespace, NamespaceOptions.Context,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var reader = CreateReader(parsed);
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        List<DeploymentUsage> usages = [];
        foreach (var deployed in Choose(records, parsed.GetValue(_name)))
        {
            await parsed.InvocationConfiguration.Error.WriteLineAsync(
                $"{deployed.QualifiedName}: measuring the load for {Amounts.About(reader.LoadTime)}, then scanning "
                + $"keys for up to {Amounts.About(reader.ScanTime)}.", cancellationToken);
            usages.Add(await DeploymentUsage.ReadAsync(deployed, reader, cancellationToken));
        }

        var view = new TopView(reader.Limit);
        if (parsed.GetValue(CommonOptions.Json))
            await parsed.InvocationConfiguration.Output.WriteLineAsync(view.ToJson(usages), cancellationToken);
        else
            console.Write(view.Render(usages));
        return usages.Any(usage => usage.HasFailure) ? ExitCodes.Unknown : ExitCodes.Done;
    }

    private UsageReader CreateReader(ParseResult parsed)
    {
        var findings = new Findings();
        var reader = new UsageReader(
            Limit: _limit.ReadWhole(parsed, findings) ?? 10,
            LoadTime: _loadTime.ReadDuration(parsed, findings) ?? TimeSpan.FromSeconds(5),
            ScanTime: _scanTime.ReadDuration(parsed, findings) ?? TimeSpan.FromSeconds(10),
            TimeProvider.System);
        findings.ThrowIfAny();
        return reader;
    }

    private static List<DeployedComponent> Choose(StackRecords records, string? name)
    {
        var redis = records.Choose(name).Where(deployment => deployment.HasRedisServers).ToList();
        if (redis.FindAll(deployment => !deployment.IsStopped) is [_, ..] running)
            return running;
        if (redis.Count > 0)
            throw new DiagnosticException([.. redis.Select(stopped => StopErrors.Stopped.At(stopped.Name))]);

        var text = name is null
            ? $"{records.Source} has no Redis."
            : "It has no Redis servers, and top only reads those.";
        throw new DiagnosticException(CommandLineErrors.UnknownName.At(
            name ?? "top", text, remedy: "`redisinfra status` shows the deployments."));
    }
}
