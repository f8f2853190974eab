using k8s.Models;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>
/// Controls the proxies through their pods, by telling the agent in each pod to read the ring from the shards again.
/// </summary>
internal sealed class KubernetesProxies(IKubeClient client, string selector, string pool, TimeProvider time)
    : IRingProxies
{
    /// <summary>
    /// Kubernetes reports a running container within this time. A proxy that starts later reads the ring from the
    /// shards by itself.
    /// </summary>
    private static readonly TimeSpan s_statusTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        var proxies = await client.ListAsync<V1Pod>(selector, cancellationToken);
        var answers = await Task.WhenAll(proxies.Select(pod => StopAsync(pod, cancellationToken)));
        var failed = answers.OfType<string>().ToList();
        if (failed.Count == 0)
            return;
        var absent = await client.FindAbsentPodsAsync(selector, cancellationToken);
        if (absent.Count > 0)
        {
            throw new UnreachableException(absent.Stop(
                $"proxies of pool \"{pool}\"", "These proxies may still use the old ring, so it wasn't switched."));
        }

        throw new UnreachableException(TwemproxyErrors.ProxyNotStopped.At(
            $"proxies of pool \"{pool}\"",
            $"These proxies may still use the old ring: {string.Join("; ", failed)}.",
            remedy: $"{DestructiveAdvice.DeletePod("these proxies", Evidence.Proxy)}. Then run up again: it "
                + "continues."));
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync<V1Pod>(selector, cancellationToken);
        var proxies = pods.Where(pod => pod.IsServerRunning()).ToList();
        if (proxies.Count == 0)
            return;
        var answers = await Task.WhenAll(
            proxies.Select(pod => FollowShardsAsync(pod, isClosed: false, cancellationToken)));
        // One proxy is enough: the others learn of the new ring from the shards.
        if (answers.Any(answer => answer is null))
            return;
        throw new UnreachableException(ServerErrors.ChangeStopped.At(
            $"proxies of pool \"{pool}\"",
            $"No proxy serves the new ring yet: {string.Join("; ", answers)}.",
            cause: "Clients aren't served until one proxy works.",
            remedy: "Repair the pods of the proxies, and run up again: it continues."));
    }

    /// <summary>Null when the proxy has stopped serving the old ring; else the reason why that isn't certain.</summary>
    private async Task<string?> StopAsync(V1Pod proxy, CancellationToken cancellationToken)
    {
        var wait = new Wait($"{proxy.Name()} to stop serving the old ring", s_statusTimeout, s_pollInterval, time);
        while (true)
        {
            var why = await FollowShardsAsync(proxy, isClosed: true, cancellationToken);
            if (why is null)
                return null;
            var pod = await client.GetAsync<V1Pod>(null, proxy.Name(), cancellationToken);
            if (pod is null || pod.HasEnded())
                return null;
            if (!await wait.TryPauseAsync(cancellationToken))
                return pod.IsServerRunning() ? why : null;
        }
    }

    /// <summary>Tells a proxy to read the ring from its shards. Returns null, or the reason for a failure.</summary>
    private async Task<string?> FollowShardsAsync(V1Pod pod, bool isClosed, CancellationToken cancellationToken)
    {
        try
        {
            using var limit = new TimeLimit(Timeouts.Plan, time, cancellationToken);
            var reply = await client.AskAgentAsync(pod, new AgentCall.FollowShards(pool, isClosed), limit.Token);
            return reply.Outcome == AgentOutcome.Done ? null : $"{pod.Name()}: {reply.Message}";
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return $"{pod.Name()}: its agent doesn't answer";
        }
        catch (Exception exception) when (exception is IOException or KubeException)
        {
            return $"{pod.Name()}: {exception.Message.TrimEnd('.')}";
        }
    }
}
