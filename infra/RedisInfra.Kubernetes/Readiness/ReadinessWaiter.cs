using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Waits until objects are ready, driven by watches. Reports reasons at once, and gives up early when a reason that
/// rarely disappears by itself outlasts its grace period.
/// </summary>
public sealed class ReadinessWaiter(KubeClient client, ReadinessOptions? options = null, TimeProvider? time = null)
{
    private readonly ReadinessOptions _options = options ?? new ReadinessOptions();
    private readonly TimeProvider _time = time ?? TimeProvider.System;

    /// <summary>Waits until <paramref name="target"/>, as it was applied, is ready.</summary>
    /// <param name="target">The object as the server returned it.</param>
    /// <param name="report">Receives the progress whenever it changes, and each new reason once.</param>
    /// <returns>The object when it is ready.</returns>
    /// <exception cref="ReadinessException">
    /// It didn't become ready in time, or a reason outlasted its grace period.
    /// </exception>
    /// <exception cref="KubeException">The server refused to let it be watched.</exception>
    public async Task<JsonObject> WaitAsync(
        JsonObject target, Action<string>? report, CancellationToken cancellationToken)
    {
        if (!ReadinessRules.Waits(target))
            return target;

        await using var run = new WaitRun(client, target, cancellationToken);
        var clock = new GraceClock(_options);
        var progress = new ProgressReport(report);
        var start = _time.GetTimestamp();
        var timeout = _options.TimeoutOf(target);
        var deadline = timeout;
        while (true)
        {
            var elapsed = _time.GetElapsedTime(start);
            var next = deadline;
            if (await run.SnapshotAsync(cancellationToken) is { } snapshot)
            {
                var (live, related) = snapshot;
                var state = ReadinessRules.Check(live, related with { Waited = elapsed });
                if (state.IsReady || _options.IsDone(live))
                    return live;

                var reportAt = progress.Update(state, elapsed);
                if (clock.NoteProgress(state.ReadyPods))
                    deadline = elapsed + timeout;
                var (expired, due) = clock.Update(state.Reasons, elapsed);
                if (expired.Count > 0 || elapsed >= deadline)
                    throw await GiveUpAsync(live, state, expired, timeout, cancellationToken);

                next = due is { } early && early < deadline ? early : deadline;
                // The message about a load balancer changes at this time, even if no object does.
                var adviceAt = ReadinessRules.UsualLoadBalancerDelay;
                if (elapsed < adviceAt && adviceAt < next)
                    next = adviceAt;
                if (reportAt < next)
                    next = reportAt.Value;
            }
            else if (elapsed >= deadline)
            {
                throw await GiveUpAsync(
                    target, ReadinessState.Waiting("its state couldn't be read"), [], timeout, cancellationToken);
            }

            await run.ChangedAsync(next - elapsed, _time, cancellationToken);
        }
    }

    private async Task<ReadinessException> GiveUpAsync(
        JsonObject target, ReadinessState state, IReadOnlyList<NotReadyReason> expired, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var isTimeout = expired.Count == 0;
        var address = target.Namespace() is { } ns ? $"{ns}/{target.Name()}" : target.Name();
        // List the reasons that ended the wait first. The other reasons may explain them.
        var reasons = expired.Concat(state.Reasons.Except(expired)).ToList();
        var lines = new List<string>
        {
            isTimeout
                ? $"{target.Kind()} {address} isn't ready after {timeout.TotalSeconds:0} s: {state.Summary}"
                : $"{target.Kind()} {address} can't become ready: {state.Summary}",
        };
        foreach (var reason in reasons)
        {
            lines.Add($"  {reason}");
            if (reason is { Container: { } container, Kind: ReasonKind.CrashLoop or ReasonKind.Failed })
            {
                lines.AddRange((await LogAsync(target, reason.About, container, cancellationToken))
                    .Select(line => $"    | {line}"));
            }
        }

        if (reasons.Exists(reason => reason.IsImageRefused))
            lines.Add("  Check the image's name and version. A private image also needs pod.pullSecrets.");
        else if (reasons.Exists(reason => reason.IsRetried))
            lines.Add("  If the cluster only needs more time, raise pod.startTimeout.");
        return new ReadinessException(string.Join('\n', lines), reasons, isTimeout, target);
    }

    /// <summary>The last lines of the log of the container's previous run, or else of its current run.</summary>
    private async Task<IReadOnlyList<string>> LogAsync(
        JsonObject target, string pod, string container, CancellationToken cancellationToken)
    {
        foreach (var previous in new[] { true, false })
        {
            try
            {
                var log = await client.LogsAsync(pod, container, 5, previous, target.Namespace(), cancellationToken);
                var lines = log.Split('\n', StringSplitOptions.RemoveEmptyEntries);
                if (lines.Length > 0)
                    return lines;
            }
            catch (KubeException)
            {
                // The container has no such run, or the user has no permission to read logs.
            }
        }

        return [];
    }
}

/// <summary>
/// Reports progress, and each reason once. A reason is no warning, because most end by themselves. With many pods,
/// only the first few of each kind are named, and the counts come at intervals.
/// </summary>
internal sealed class ProgressReport(Action<string>? report)
{
    private const int MaxNamedPerKind = 6;
    private const int SummariesWithoutPause = 8;
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(10);

    private readonly HashSet<(ReasonKind Kind, string About)> _reported = [];
    private string _last = "";
    private int _summaries;
    private TimeSpan _reportedAt;

    /// <param name="elapsed">The time since the wait began.</param>
    /// <returns>The time at which a summary that was held back is due; null if there is none.</returns>
    public TimeSpan? Update(ReadinessState state, TimeSpan elapsed)
    {
        foreach (var reason in state.Reasons)
        {
            var hasRoom = _reported.Count(reported => reported.Kind == reason.Kind) < MaxNamedPerKind;
            if (hasRoom && _reported.Add((reason.Kind, reason.About)))
                report?.Invoke($"{NotReadyReason.ProgressPrefix}{reason}");
        }

        // The summary would only alternate between ErrImagePull and ImagePullBackOff, and replace the cause.
        var failedPull = state.Reasons.FirstOrDefault(reason => reason.Kind == ReasonKind.ImagePull);
        var summary = failedPull?.ToString() ?? state.Summary;
        if (summary == _last)
            return null;
        if (_summaries >= SummariesWithoutPause && elapsed < _reportedAt + s_interval)
            return _reportedAt + s_interval;

        _last = summary;
        _summaries++;
        _reportedAt = elapsed;
        report?.Invoke(summary);
        return null;
    }
}
