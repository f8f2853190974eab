namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Reports progress, and each reason once. A reason is no warning, because most end by themselves.</summary>
internal sealed class ProgressReport(Action<string>? report)
{
    private readonly HashSet<(ReasonKind, string)> _reported = [];
    private string _last = "";

    public void Update(ReadinessState state)
    {
        foreach (var reason in state.Reasons)
        {
            if (_reported.Add((reason.Kind, reason.About)))
                report?.Invoke($"{NotReadyReason.ProgressPrefix}{reason}");
        }

        if (state.Summary != _last)
        {
            _last = state.Summary;
            report?.Invoke(state.Summary);
        }
    }
}
