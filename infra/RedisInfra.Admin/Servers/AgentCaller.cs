using RedisInfra.Contract.Pods;

namespace RedisInfra.Admin.Servers;

/// <summary>Calls the agent in the pod with this name. A missing answer counts as unavailable.</summary>
public delegate Task<AgentReply> AgentCaller(string pod, AgentCall call, CancellationToken cancellationToken);

/// <summary>Calls that several kinds of changes make.</summary>
internal static class AgentCalls
{
    /// <summary>
    /// Tells agents that the next FLUSHALL is ours. An agent that misses this only keeps an AOF that nobody needs, so
    /// no change waits for it.
    /// </summary>
    /// <param name="callAgent">Null for servers without agents.</param>
    /// <param name="pods">The server that is flushed, and its replicas.</param>
    public static Task AnnounceFlushAsync(
        this AgentCaller? callAgent, IEnumerable<string> pods, CancellationToken cancellationToken) => callAgent is null
        ? Task.CompletedTask
        : Task.WhenAll(pods.Select(pod => callAgent(pod, new AgentCall.ExpectFlush(), cancellationToken)));
}
