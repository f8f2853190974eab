namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Measures how long each reason for not being ready has lasted. Pure: the caller passes the time.</summary>
internal sealed class GraceClock(ReadinessOptions options)
{
    private readonly Dictionary<(ReasonKind Kind, string About), TimeSpan> _since = [];
    private int _mostReadyPods;

    /// <summary>Many pods on few nodes start slowly, so each further pod that is ready restarts all periods.</summary>
    /// <returns>Whether more pods are ready than ever before.</returns>
    public bool NoteProgress(int readyPods)
    {
        if (readyPods <= _mostReadyPods)
            return false;

        _mostReadyPods = readyPods;
        _since.Clear();
        return true;
    }

    /// <summary>
    /// The reasons whose grace period is over at <paramref name="now"/>, and the time when the next grace period ends
    /// (null if no grace period is running).
    /// </summary>
    public (IReadOnlyList<NotReadyReason> Expired, TimeSpan? NextDue) Update(
        IReadOnlyList<NotReadyReason> reasons, TimeSpan now)
    {
        foreach (var gone in _since.Keys.Except(reasons.Select(reason => (reason.Kind, reason.About))).ToList())
            _since.Remove(gone);

        var expired = new List<NotReadyReason>();
        TimeSpan? next = null;
        foreach (var reason in reasons)
        {
            _since.TryAdd((reason.Kind, reason.About), now);
            if (options.GraceOf(reason) is not { } grace)
                continue;

            var due = _since[(reason.Kind, reason.About)] + grace;
            if (due <= now)
                expired.Add(reason);
            else if (next is null || due < next)
                next = due;
        }

        return (expired, next);
    }
}
