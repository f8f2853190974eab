using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Takeover;

/// <summary><c>redisinfra takeover finish NAME</c>: docs/how-to/take-over.md.</summary>
internal sealed class FinishCommand(IAnsiConsole console, TakeoverCommands parent)
{
    private readonly Option<bool> _acceptDataLoss = new("--accept-data-loss")
    {
        Description = "Also finish if clients may have written to the old servers after the switch.",
    };

    public Command Create()
    {
        var command = new Command("finish", "List the objects of the old installation, and delete them.")
        {
            parent.Name, _acceptDataLoss, CommonOptions.Yes,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var (deployment, takeover) = await parent.FindAsync(parsed, cancellationToken);
        var stack = await Stack.FindAsync(parsed, cancellationToken);
        await using var client = await takeover.Location.ConnectAsync(cancellationToken);
        var run = new FinishRun(stack, deployment, takeover, client);
        var work = await run.PrepareAsync(cancellationToken);
        foreach (var line in Describe(work))
            console.WriteLine(line);
        var mayLoseWrites = work.Record.WasWritableAgain && work.Plan.Deleted.Count > 0;
        if (mayLoseWrites && !parsed.GetValue(_acceptDataLoss))
        {
            throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
                deployment.QualifiedName, "Nothing was deleted, because the old servers may have newer writes.",
                cause: "",
                remedy: "Copy their files if you may need these writes. Then add --accept-data-loss."));
        }

        if (!parsed.GetValue(CommonOptions.Yes))
            work = await ConfirmAsync(deployment.QualifiedName, run, work, cancellationToken);

        try
        {
            await run.ExecuteAsync(work, line => console.WriteLine(line), cancellationToken);
        }
        catch (Exception failure) when (failure is KubeException or IOException or TimeoutException)
        {
            var interrupted = ServerErrors.ChangeStopped.At(
                deployment.QualifiedName,
                "The removal of the old installation has stopped half way.",
                cause: StoppedException.Explain(failure),
                remedy: "Correct the cause, and run the command again: it continues.");
            throw new IOException($"{interrupted}", failure);
        }

        console.WriteLine($"The takeover is finished. {NextStep(work)}");
        return ExitCodes.Done;
    }

    /// <summary>The user may think for a long time, so everything is checked again after the answer.</summary>
    private async Task<FinishWork> ConfirmAsync(
        string name, FinishRun run, FinishWork shown, CancellationToken cancellationToken)
    {
        await new Approval(console, yes: false, []).RequireYesAsync(name, "Finish the takeover?", cancellationToken);
        var current = await run.PrepareAsync(cancellationToken);
        if (current.Uids.SequenceEqual(shown.Uids) && Describe(current).SequenceEqual(Describe(shown)))
            return current;
        throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
            name, "Nothing was deleted, because the plan has changed since it was shown.", cause: "",
            remedy: "Run the command again."));
    }

    private static IEnumerable<string> Describe(FinishWork work)
    {
        var (record, usage, plan) = work;
        if (usage.Password is not null)
            yield return "Replace passwordSecret in the stack file with the same password, encrypted.";
        foreach (var item in plan.Deleted)
            yield return $"Delete the {item.Id}.";
        foreach (var (id, reason) in plan.Kept)
            yield return $"Keep the {id}, because {reason}.";
        if (usage.Entry is { HasTakeover: true })
            yield return "Remove `takeover` from the stack file.";
        if (record.Stage == TakeoverStage.Finished)
            yield break;

        if (record.Workloads.Count == 0)
            yield return "Keep the old servers, because no workload is known that runs nothing else.";
        if (record.WasWritableAgain)
            yield return "DATA LOSS: the old servers may have writes from after the switch that exist nowhere else.";
        yield return plan.Deleted.Count > 0
            ? "This deletes the data of the old servers, and ends the way back."
            : "This ends the way back.";
    }

    private static string NextStep(FinishWork work) => work.Usage.Entry is { } entry
        ? $"Commit {entry.Settings.Path}, and run `redisinfra up`, which restarts nothing."
        : "Remove Takeover from your program, keep ServiceAliases, and run `redisinfra up`. If the program reads its "
            + "password from a Secret of the old servers, give it the same password from its configuration before you "
            + "remove that Secret.";
}
