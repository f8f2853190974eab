using System.CommandLine;
using RedisInfra.Admin.Takeover;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Placement;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Takeover;

/// <summary><c>redisinfra takeover rollback NAME</c>: docs/runbooks/takeover.md#back-to-the-old-servers.</summary>
internal sealed class RollbackCommand(IAnsiConsole console)
{
    private readonly Argument<string> _name = new("name") { Description = "The deployment that has `takeover`." };
    private readonly Option<bool> _acceptDataLoss = new("--accept-data-loss")
    {
        Description = "Accept that the old servers lack all that clients have written since the switch.",
    };

    private string _lastProgress = "";

    public Command Create()
    {
        var command = new Command("rollback", "Start the old servers again, and give them their clients back.")
        {
            _name, _acceptDataLoss, CommonOptions.Yes,
        };
        command.SetAction(RunAsync);
        return new("takeover", "Go back to the old servers after a takeover.") { CommonOptions.Stack, command };
    }

    private static IEnumerable<string> DescribePlan(string name, TakeoverRecord record)
    {
        yield return $"Fence {name}. Clients can't write until the old servers have started and loaded their keys.";
        foreach (var workload in record.Workloads)
            yield return $"Start the {workload}.";
        yield return $"Restore the roles and settings of {OldServer.Names(record.Old)}.";
        foreach (var service in record.Services)
            yield return $"Restore the Service {service.Namespace}/{service.Name}.";
        yield return $"DATA LOSS: the old servers lack all that clients have written to {name} since the switch.";
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var deployment = records.Find(parsed.GetRequiredValue(_name));
        var takeover = deployment.FindTakeover()
            ?? throw new DiagnosticException(CommandLineErrors.UnknownName.At(
                deployment.QualifiedName,
                "The deployment has no takeover in the stack's state.",
                remedy: "Name the deployment that has `takeover`, after `redisinfra up` has switched its clients."));
        await Target.ShowAsync(console, [deployment.Location], cancellationToken);
        await using var client = await takeover.Location.ConnectAsync(cancellationToken);
        var rollback = new TakeoverRollback(
            takeover.SiteIn(client), takeover.Request, TimeProvider.System, Report, WarnAsync);
        var record = await rollback.CheckAsync(cancellationToken);
        if (!record.IsSourceValidAgain)
            await ConfirmAsync(parsed, deployment.QualifiedName, record, cancellationToken);

        await rollback.RunAsync(cancellationToken);
        console.WriteLine($"{TakeoverErrors.RolledBack.Text} {TakeoverErrors.RolledBack.Remedy}");
        return ExitCodes.Done;
    }

    private async Task ConfirmAsync(
        ParseResult parsed, string name, TakeoverRecord record, CancellationToken cancellationToken)
    {
        foreach (var line in DescribePlan(name, record))
            console.WriteLine(line);
        if (!parsed.GetValue(_acceptDataLoss))
        {
            throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
                name, "Nothing was changed, because a rollback leaves the newer writes behind.", cause: "",
                remedy: "To accept that, add --accept-data-loss."));
        }

        await new Approval(console, parsed).RequireYesAsync(name, "Roll back?", cancellationToken);
    }

    private void Report(string progress)
    {
        if (progress != _lastProgress)
            console.WriteLine(progress);
        _lastProgress = progress;
    }

    private Task WarnAsync(Diagnostic warning)
    {
        console.WriteLine($"warning: {warning}");
        return Task.CompletedTask;
    }
}
