using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Commands;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>
/// Shows the progress of a move: one live line on a terminal, elsewhere a line every few seconds. Can pause the move.
/// </summary>
internal sealed class ProgressDisplay(CommandOutput output, TimeProvider time)
{
    private static readonly TimeSpan s_betweenLines = TimeSpan.FromSeconds(2);
    private readonly Lock _lock = new();
    private long _lastLine;
    private MoveProgress? _last;

    public async Task<T> RunAsync<T>(MoveOptions options, Func<MoveOptions, Task<T>> work)
    {
        var control = new MoveControl();
        _lastLine = time.GetTimestamp();
        if (!output.IsLive)
        {
            await using var pause = new PauseSwitch(control, hasKeyboard: false, output.Report);
            return await work(options with { Control = control, Progress = Line, Report = output.Report });
        }

        return await output.Console.Progress()
            .AutoClear(true)
            .Columns(new ProgressBarColumn { Width = 30 }, new PercentageColumn(), new TaskDescriptionColumn())
            .StartAsync(async shown =>
            {
                var task = shown.AddTask("looking");
                await using var pause = new PauseSwitch(
                    control, !Console.IsInputRedirected, line => task.Description = Markup.Escape(line));
                return await work(options with
                {
                    Control = control,
                    Progress = progress => Show(task, progress),
                    Report = line => task.Description = Markup.Escape(line),
                });
            });
    }

    private static void Show(ProgressTask task, MoveProgress progress)
    {
        task.MaxValue = Math.Max(1, progress.SlotsTotal);
        task.Value = progress.SlotsDone;
        task.Description = Markup.Escape(ProgressText.Format(progress))
            + (progress.IsPaused ? "" : "  [grey](p pauses)[/]");
    }

    private void Line(MoveProgress progress)
    {
        lock (_lock)
        {
            var isLast = progress.SlotsDone == progress.SlotsTotal && _last?.SlotsDone != progress.SlotsDone;
            var isDue = time.GetElapsedTime(_lastLine) >= s_betweenLines || progress.IsPaused != _last?.IsPaused;
            if (_last is null || isLast || (isDue && progress != _last))
            {
                _lastLine = time.GetTimestamp();
                output.Report(ProgressText.Format(progress));
            }

            _last = progress;
        }
    }
}
