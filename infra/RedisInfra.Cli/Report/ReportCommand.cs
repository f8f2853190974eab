using System.CommandLine;
using System.Globalization;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Events;
using RedisInfra.Cli.Status;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Report;

/// <summary><c>redisinfra report [NAME] [--out FILE]</c>: one archive for a bug report.</summary>
internal sealed class ReportCommand(IAnsiConsole console)
{
    private static readonly TimeSpan s_eventPeriod = TimeSpan.FromDays(7);

    private readonly Argument<string?> _name = new("name")
    {
        Description = "The deployment. Default: all deployments of the stack or namespace.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string?> _out = new("--out")
    {
        Description = "The ZIP file, which must not exist. Default: redisinfra-report-TIME.zip.",
        HelpName = "FILE",
    };

    public Command Create()
    {
        var command = new Command("report", "Write an archive for a bug report, without passwords or values.")
        {
            _name, _out, CommonOptions.Stack, NamespaceOptions.Namespace, NamespaceOptions.Context,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var time = TimeProvider.System.GetUtcNow().ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);
        var path = Path.GetFullPath(parsed.GetValue(_out) ?? $"redisinfra-report-{time}.zip");
        if (Path.Exists(path) || !Directory.Exists(Path.GetDirectoryName(path)))
        {
            throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
                "--out", $"{path} exists already, or its folder doesn't exist.", remedy: "Name another file."));
        }

        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        // A deployment whose record is unreadable still has objects and logs.
        var deployments = parsed.GetValue(_name) is { } name ? [records.FindEvenIfUnreadable(name)] : records.All;

        var archive = new ReportArchive();
        archive.Add("version.txt", $"RedisInfra {PackageRelease.Version}\n");
        archive.Add("status.json", StatusView.ToJson(await StackStatus.ReadAsync(deployments, cancellationToken)));
        var timeline = await HistoryReader.ReadTimelineAsync(
            deployments, s_eventPeriod, showsRoutine: true, cancellationToken);
        archive.Add("events.json", EventsView.ToJson(timeline));
        foreach (var gap in timeline.Gaps.Where(gap => gap.Kind == GapKind.Unread))
            archive.Gaps.Add($"the events of {gap.Source.QualifiedPod}: {gap.Reason}");
        await BugReportReader.ReadAsync(deployments, records.All, archive, cancellationToken);

        archive.Save(path);
        console.WriteLine($"Wrote {path}. It has no Secrets, passwords or values of keys.");
        console.WriteLine("It can name keys, users and addresses, so look through it before you publish it.");
        if (archive.HasCommonPassword)
            console.WriteLine("warning: A password is so weak that readers may guess it from where it is hidden.");
        if (archive.Gaps.Count == 0)
            return ExitCodes.Done;
        console.WriteLine($"warning: {Amounts.Count(archive.Gaps.Count, "part")} couldn't be read: see missing.txt.");
        return ExitCodes.Unknown;
    }
}
