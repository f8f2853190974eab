namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Reports progress, and each warning once.</summary>
internal sealed class ProgressReport(Action<string>? report)
{
    private readonly HashSet<(ReasonKind, string)> _warned = [];
    private string _last = "";

    public void Update(ReadinessState state)
    {
        foreach (var reason in state.Reasons)
        {
            if (_warned.Add((reason.Kind, reason.About)))
                report?.Invoke($"warning: {reason}");
        }

        if (state.Summary != _last)
        {
            _last = state.Summary;
            report?.Invoke(state.Summary);
        }
    }
}
