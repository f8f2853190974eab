using RedisInfra.Contract.Pods;

namespace RedisInfra.Provider.Security;

/// <summary>The reply of a pod, or the reason why there is none.</summary>
/// <param name="IsReady">Whether the pod is ready. An unready pod may need an update to work again.</param>
internal sealed record PodAnswer(string Pod, bool IsReady, AgentReply Reply)
{
    public bool IsDone => Reply.Outcome == AgentOutcome.Done;

    public bool IsRefused => Reply.Outcome == AgentOutcome.Refused;

    /// <summary>
    /// Whether the pod runs no server because its container is still waiting, for example for a master.
    /// </summary>
    public bool HasNoServer => !IsReady && Reply.Outcome == AgentOutcome.NoServer;

    /// <summary>The reason why the pod didn't carry out the call.</summary>
    public string Why => Reply.Message == "" ? "its server doesn't answer" : Reply.Message;
}
