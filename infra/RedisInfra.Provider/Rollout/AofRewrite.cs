using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>Makes a server rewrite its AOF, so that the file holds the current keys and not their history.</summary>
internal sealed class AofRewrite(TimeProvider time, IKubeClient client, V1Pod pod)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    /// <exception cref="DiagnosticException">RI4814: the rewrite has failed, or hasn't ended in time.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait($"the rewrite of the AOF of {pod.Name()}", s_timeout, s_pollInterval, time);
        // Wait for a rewrite that is already running: it doesn't count, because it may have begun before keys were
        // deleted.
        var hasFile = (await IdleAsync()).Number("aof_enabled") == 1;
        // If the AOF is off, this call switches it on. It then stays on, and the next start converts the file if
        // necessary.
        var reply = await client.AskAgentAsync(pod, new AgentCall.RewriteAof(IsFirst: !hasFile), cancellationToken);
        if (reply.Outcome != AgentOutcome.Done)
            throw Failed($"the server answers {reply.Message.TrimEnd('.')}");
        if ((await IdleAsync()).Text("aof_last_bgrewrite_status") != "ok")
            throw Failed("the server reports an error");

        async Task<InfoText> IdleAsync()
        {
            do
            {
                var report = (await client.AskAgentAsync(pod, new AgentCall.Describe(), cancellationToken)).Server;
                var info = InfoText.Parse(report?.Info ?? "");
                var isIdle = info.Text("aof_rewrite_in_progress") == "0" && info.Text("aof_rewrite_scheduled") == "0";
                if (isIdle && report is { OwesRewrite: false })
                    return info;
            }
            while (await wait.TryPauseAsync(cancellationToken));

            throw Failed($"the rewrite hasn't ended after {s_timeout.TotalMinutes} min");
        }
    }

    private DiagnosticException Failed(string why) => new(DataErrors.AofRewriteFailed.At(
        pod.Name(), $"The server must write a new AOF before it restarts, and that has failed: {why}."));
}
