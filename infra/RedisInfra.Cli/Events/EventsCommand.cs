using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Stacks.Reading;
using Spectre.Console;

namespace RedisInfra.Cli.Events;

/// <summary><c>redisinfra events [NAME] [--since 12h] [--all] [--json]</c>.</summary>
internal sealed class EventsCommand(IAnsiConsole console)
{
    private const string DefaultPeriod = "24h";

    private readonly Argument<string?> _name = new("name")
    {
        Description = "The deployment. Default: all deployments of the stack or namespace.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string?> _since = new("--since")
    {
        Description = $"How far to look back, such as 30m, 12h or 7d. Default: {DefaultPeriod}.",
        HelpName = "TIME",
    };

    private readonly Option<bool> _all = new("--all") { Description = "Also show waits and other routine steps." };

    public Command Create()
    {
        var command = new Command("events", "Show past failovers, switchovers and restarts, with their reasons.")
        {
            _name, _since, _all, CommonOptions.Json, CommonOptions.Stack, NamespaceOptions.Namespace,
            NamespaceOptions.Context,
        };
        command.SetAction(RunAsync);
        return command;
    }

    /// <exception cref="DiagnosticException">The string is no positive duration with a unit.</exception>
    internal static TimeSpan ParsePeriod(string text)
    {
        // No setting of a stack file is as long as a day, so their durations lack that unit.
        var isInDays = text.EndsWith('d');
        if (DurationText.TryParse(isInDays ? $"{text[..^1]}h" : text, out var period) && period > TimeSpan.Zero)
            return isInDays ? period * TimeSpan.HoursPerDay : period;
        throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
            "--since", $"\"{text}\" isn't a length of time.", remedy: "Use a value such as 30m, 12h or 7d."));
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var period = ParsePeriod(parsed.GetValue(_since) ?? DefaultPeriod);
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var deployments = records.Choose(parsed.GetValue(_name));
        var timeline = await HistoryReader.ReadTimelineAsync(
            deployments, period, showsRoutine: parsed.GetValue(_all), cancellationToken);
        if (parsed.GetValue(CommonOptions.Json))
            await parsed.InvocationConfiguration.Output.WriteLineAsync(EventsView.ToJson(timeline), cancellationToken);
        else if (deployments.Count == 0)
            console.WriteLine("The stack has no Redis.");
        else
            EventsView.Show(console, timeline);
        return timeline.Gaps.Any(gap => gap.Kind == GapKind.Unread) ? ExitCodes.Unknown : ExitCodes.Done;
    }
}
