using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Placement;
using RedisInfra.Cli.Status;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary><c>redisinfra restore NAME</c>: brings back keys that a running deployment has lost.</summary>
internal sealed class RestoreCommand(IAnsiConsole console)
{
    private readonly Argument<string> _name = new("name") { Description = "The deployment; for a pool, NAME-POOL." };
    private readonly Option<int[]> _shards = Numbers("shards", "Only restore what these shards have lost.");
    private readonly Option<int[]> _databases = Numbers("databases", "Only restore these databases.");

    private readonly Option<string?> _backup =
        new("--backup") { Description = "Restore the backup with this id, or latest.", HelpName = "id" };

    private readonly Option<string[]> _files = new("--files")
    {
        Description = "Restore these plain RDB files from the folder of the backups.",
        HelpName = "paths",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string?> _beforeFlush = new("--before-flush")
    {
        Description = "Restore every write up to a FLUSHALL or FLUSHDB of the last day. An id chooses among several.",
        HelpName = "id",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _abandon =
        new("--abandon") { Description = "Give up an unfinished restore. The keys that it has written stay." };

    private readonly Option<bool> _forgetFlush =
        new("--forget-flush") { Description = "Delete the files from before a flush now, instead of after a day." };

    public Command Create()
    {
        Command command = new("restore", "Bring back lost keys from a backup, or undo a FLUSHALL.")
        {
            _name, _backup, _files, _beforeFlush, _shards, _databases, _abandon, _forgetFlush,
            CommonOptions.Yes, CommonOptions.Stack,
        };
        command.Validators.Add(result =>
        {
            bool IsUsed(Option option) => result.GetResult(option) is { Implicit: false };
            if (new Option[] { _backup, _files, _beforeFlush, _abandon, _forgetFlush }.Count(IsUsed) > 1)
                result.AddError("Use only one of --backup, --files, --before-flush, --abandon and --forget-flush.");
            else if ((IsUsed(_abandon) || IsUsed(_forgetFlush)) && (IsUsed(_shards) || IsUsed(_databases)))
                result.AddError("Use --shards and --databases only to restore.");
        });
        command.SetAction(RunAsync);
        return command;
    }

    private static Option<int[]> Numbers(string name, string description) => new($"--{name}")
    {
        Description = $"{description} They are numbered from 0.",
        HelpName = "numbers",
        AllowMultipleArgumentsPerToken = true,
    };

    /// <summary>The name of a deployment with only one pool also means that pool.</summary>
    private static (DeployedComponent, DeployedRestore) Find(StackRecords records, string name)
    {
        var all = records.Deployments
            .SelectMany(deployment => deployment.Restores.Select(restore => (deployment, restore))).ToList();
        var matches = all.FindAll(entry => name == entry.deployment.Qualifier + entry.restore.Name
            || name == entry.deployment.QualifiedName);
        if (matches is [var only])
            return only;
        var known = all.ConvertAll(entry => entry.deployment.Qualifier + entry.restore.Name);
        throw new DiagnosticException(CommandLineErrors.UnknownName.At(
            name, records.DescribeUnknown(name, known),
            remedy: "Name a deployment with Redis, or NAME-POOL for a pool."));
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var (deployed, restore) = Find(records, parsed.GetRequiredValue(_name));
        await Target.ShowAsync(console, [deployed.Location], cancellationToken);
        await using var deployment = await LiveDeployment.OpenAsync(deployed, cancellationToken);
        var yes = parsed.GetValue(CommonOptions.Yes);
        var run = new RestoreCommandRun(console, deployment, restore.InputsFor(deployment.Settings), yes)
        {
            Backups = deployed.Backups.FirstOrDefault(backups => backups.Name == restore.Name),
        };
        var scope = new RestoreScope { Shards = Distinct(_shards), Databases = Distinct(_databases) };
        var options = new RestoreOptions(scope)
        {
            Backup = parsed.GetValue(_backup),
            Files = parsed.GetValue(_files) ?? [],
            BeforeFlush = parsed.GetResult(_beforeFlush) is { Implicit: false },
            FlushId = parsed.GetValue(_beforeFlush),
        };
        if (parsed.GetValue(_abandon))
            await run.AbandonAsync(cancellationToken);
        else if (parsed.GetValue(_forgetFlush))
            await run.ForgetFlushAsync(cancellationToken);
        else
            await run.RestoreAsync(options, cancellationToken);
        return ExitCodes.Done;

        int[] Distinct(Option<int[]> option) => [.. (parsed.GetValue(option) ?? []).Distinct()];
    }
}
