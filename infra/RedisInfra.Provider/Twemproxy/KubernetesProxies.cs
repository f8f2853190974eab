using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>The proxies' pods: the agent in each asks its shards again.</summary>
internal sealed class KubernetesProxies(IKubernetesPods pods, string selector, string pool, TimeProvider time)
    : IRingProxies
{
    /// <summary>
    /// Kubernetes reports a running container within this time. One that starts later asks the shards by itself.
    /// </summary>
    private static readonly TimeSpan s_knownWithin = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_lookAgain = TimeSpan.FromMilliseconds(500);

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        var all = await pods.PodsAsync(selector, cancellationToken);
        var answers = await Task.WhenAll(all.Select(pod => StopAsync(pod, cancellationToken)));
        var failed = answers.OfType<string>().ToList();
        if (failed.Count == 0)
            return;
        throw new UnreachableException(TwemproxyErrors.ProxyNotStopped.At(
            $"proxies of pool \"{pool}\"",
            $"These proxies may still use the old ring: {string.Join("; ", failed)}.",
            remedy: $"{DestructiveAdvice.DeletePod("these proxies", Evidence.Proxy)}. Then run up again: it "
                + "continues."));
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var all = (await pods.PodsAsync(selector, cancellationToken)).Where(pod => pod.IsRunning).ToList();
        if (all.Count == 0)
            return;
        var answers = await Task.WhenAll(all.Select(pod => AskAsync(pod, isClosed: false, cancellationToken)));
        // One is enough: the others learn of the new ring from the shards.
        if (answers.Any(answer => answer is null))
            return;
        throw new UnreachableException(TwemproxyErrors.NoProxyServes.At(
            $"proxies of pool \"{pool}\"", $"No proxy serves the new ring yet: {string.Join("; ", answers)}."));
    }

    /// <summary>Null when the proxy has stopped serving the old ring; else the reason why that isn't certain.</summary>
    private async Task<string?> StopAsync(PodState proxy, CancellationToken cancellationToken)
    {
        var wait = new Wait($"{proxy.Name} to stop serving the old ring", s_knownWithin, s_lookAgain, time);
        while (true)
        {
            var why = await AskAsync(proxy, isClosed: true, cancellationToken);
            if (why is null)
                return null;
            var pod = (await pods.PodsAsync(selector, cancellationToken)).FirstOrDefault(one => one.Name == proxy.Name);
            if (pod is null || pod.IsOver)
                return null;
            if (!await wait.TryPauseAsync(cancellationToken))
                return pod.IsRunning ? why : null;
        }
    }

    private async Task<string?> AskAsync(PodState pod, bool isClosed, CancellationToken cancellationToken)
    {
        try
        {
            using var deadline = new CancellationTokenSource(Timeouts.Plan, time);
            using var any = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
            var reply = await pods.CallAsync(pod.Agent, new AgentCall.FollowShards(pool, isClosed), any.Token);
            return reply.Outcome == AgentOutcome.Done ? null : $"{pod.Name}: {reply.Message}";
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return $"{pod.Name}: its agent doesn't answer";
        }
        catch (Exception exception) when (exception is IOException || KubernetesPods.IsError(exception))
        {
            return $"{pod.Name}: {exception.Message.TrimEnd('.')}";
        }
    }
}
