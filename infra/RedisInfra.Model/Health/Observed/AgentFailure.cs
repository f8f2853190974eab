namespace RedisInfra.Model.Health.Observed;

/// <summary>The reason why an agent couldn't be asked.</summary>
/// <param name="Reason">The error, as a clause.</param>
/// <param name="IsNodeUnreachable">Whether the API server didn't get through to the kubelet of the pod's node.</param>
public sealed record AgentFailure(string Reason, bool IsNodeUnreachable = false);
