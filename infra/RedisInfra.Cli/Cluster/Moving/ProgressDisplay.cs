using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Commands;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>
/// Shows the progress of a move: one live line on a terminal, elsewhere a line every few seconds. Can pause the move.
/// </summary>
internal sealed class ProgressDisplay(CommandOutput output, TimeProvider time)
{
    private static readonly TimeSpan s_lineInterval = TimeSpan.FromSeconds(2);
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
            return await work(options with { Control = control, Progress = WriteLine, Report = output.Report });
        }

        return await output.Console.Progress()
            .AutoClear(true)
            .Columns(new ProgressBarColumn { Width = 30 }, new PercentageColumn(), new TaskDescriptionColumn())
            .StartAsync(async display =>
            {
                var task = display.AddTask("reading the cluster");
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

    private void WriteLine(MoveProgress progress)
    {
        lock (_lock)
        {
            var isFirst = _last is null;
            var isLast = progress.SlotsDone == progress.SlotsTotal && _last?.SlotsDone != progress.SlotsDone;
            var isDue = time.GetElapsedTime(_lastLine) >= s_lineInterval || progress.IsPaused != _last?.IsPaused;
            var hasNews = isDue && progress != _last;
            if (isFirst || isLast || hasNews)
            {
                _lastLine = time.GetTimestamp();
                output.Report(ProgressText.Format(progress));
            }

            _last = progress;
        }
    }
}
