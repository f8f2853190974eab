using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Placement;

/// <summary>
/// Asks the agent of a master for a switchover, and waits for its end. Updates and commands only switch over in this
/// way, in every topology.
/// </summary>
/// <param name="callAgent">Reaches the agents.</param>
/// <param name="time">The clock.</param>
public sealed class AgentSwitchover(AgentCaller callAgent, TimeProvider time)
{
    /// <summary>For the agent to begin the switchover, and then again for the switchover to end.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns when the server in the pod <paramref name="master"/> has become a replica.</summary>
    /// <exception cref="TimeoutException">The master has kept its role. The message says why, as a clause.</exception>
    public async Task RunAsync(string master, AgentCall.SwitchOver request, CancellationToken cancellationToken)
    {
        Urgency.Begin();
        var wait = new Wait($"a successor of {master}", s_timeout, s_pollInterval, time);
        var reply = new AgentReply(AgentOutcome.Unavailable);
        ServerData server;
        do
        {
            // A refusal may pass, because a replica has often just restarted.
            if (reply.Outcome != AgentOutcome.Done)
            {
                reply = await callAgent(master, request, cancellationToken);
                if (reply.Outcome == AgentOutcome.Done)
                    wait.Renew();
            }

            // During FAILOVER, a master already calls itself a replica before its successor has agreed.
            server = ServerData.FromReply(await callAgent(master, new AgentCall.Describe(), cancellationToken));
            if (server is ServerData.RedisServer { IsLinked: true })
                return;
        }
        while (await wait.TryPauseAsync(cancellationToken));

        // By now, the switchover has either ended or been aborted. The link may still need a full sync.
        if (server is ServerData.RedisServer { IsMaster: false })
            return;
        throw new TimeoutException(reply.Outcome == AgentOutcome.Done
            ? $"the switchover of {master} has begun, but the replica wasn't promoted in time"
            : $"the agent of {master} hasn't begun the switchover: {reply.Message.TrimEnd('.')}");
    }
}
