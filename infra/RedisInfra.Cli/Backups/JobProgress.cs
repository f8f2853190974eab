using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deploy;
using RedisInfra.Kubernetes.Readiness;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>The progress bar of a Job.</summary>
/// <param name="bar">Null for a log, which gets no progress, but says why the Job's pod doesn't start.</param>
internal sealed class JobProgress(ProgressTask? bar)
{
    /// <param name="hasBar">False if the output must stay plain even in a terminal.</param>
    public static Task<T> ShowAsync<T>(IAnsiConsole console, bool hasBar, Func<JobProgress, Task<T>> run)
    {
        if (!hasBar || !console.Profile.Capabilities.Interactive)
            return run(new(bar: null));
        return console.Progress().AutoClear(true)
            .Columns(new ProgressBarColumn(), new ElapsedTimeColumn(), new TaskDescriptionColumn())
            .StartAsync(bars => run(new(bars.AddTask("starting a Job", maxValue: 1).IsIndeterminate())));
    }

    public void Report(string text)
    {
        if (bar is null && text.StartsWith(NotReadyReason.ProgressPrefix, StringComparison.Ordinal))
            Terminal.Report(text);
        bar?.Description(Markup.Escape(text));
        if (RunningStep.FractionIn(text) is { } share)
            ReportShare(share);
    }

    /// <summary>A full bar would count as finished, and stop its clock.</summary>
    public void ReportShare(double share) => bar?.IsIndeterminate(false).Value(Math.Min(share, 0.99));
}
