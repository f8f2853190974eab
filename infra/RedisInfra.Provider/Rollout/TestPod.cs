using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>Runs a short-lived pod, such as <see cref="DeclaredPod.AsTestPod"/>, and deletes it again.</summary>
/// <param name="timeout">The time for the pod to become ready.</param>
internal sealed class TestPod(
    ProviderEnvironment environment, KubernetesSettings settings, IKubeClient client, TimeSpan timeout)
{
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Whether the pod can be called although it isn't ready; by default never.</summary>
    public Func<V1Pod, bool> IsDone { get; init; } = _ => false;

    /// <summary>
    /// Runs the pod. Returns what its Redis server reports (null if it has no Redis server), or the reason why the pod
    /// doesn't start.
    /// </summary>
    public async Task<(DataSummary? Found, TestPodFailure? Failure)> RunAsync(
        JsonObject pod, bool isRedis, Action<string> report, CancellationToken cancellationToken)
    {
        var (reply, failure) = await CallAsync(pod, DescribeAsync, report, cancellationToken);
        if (reply is null || !isRedis)
            return (null, failure);
        if (reply.Server is { } server && DataSummary.From(server) is { Version: not null } summary)
            return (summary, null);
        return (null, new(reply.WhyIncomplete));

        Task<AgentReply> DescribeAsync(CancellationToken callCancellation) => isRedis
            ? client.AskAgentAsync(pod.As<V1Pod>(), new AgentCall.Describe(), callCancellation)
            : Task.FromResult(AgentReply.Done);
    }

    /// <summary>The reply to a call that is made when the pod is ready; or why the pod doesn't start.</summary>
    public async Task<(TReply? Reply, TestPodFailure? Failure)> CallAsync<TReply>(
        JsonObject pod, Func<CancellationToken, Task<TReply>> call, Action<string> report,
        CancellationToken cancellationToken)
    {
        var address = new KubeObjectRef("v1", "Pod", pod.Namespace()!, pod.Name());
        // A run that was killed may have left a pod with this name. Its deadline has stopped such a pod.
        pod["spec"]!["activeDeadlineSeconds"] = (int)(timeout + s_callTimeout).TotalSeconds;
        await DeleteAsync(address, cancellationToken);
        try
        {
            await client.WriteAsync(pod, settings, cancellationToken);
            var created = await client.GetAsync(address, cancellationToken) ?? pod;
            var options = new ReadinessOptions { Timeout = timeout, IsDone = live => IsDone(live.As<V1Pod>()) };
            await client.WaitAsync(created, options, report, cancellationToken);
            return (await call(cancellationToken), null);
        }
        catch (KubeException exception)
        {
            return (default, new(exception.Message));
        }
        catch (ReadinessException exception)
        {
            var text = LastOutput(exception.Last.As<V1Pod>()) ?? exception.Message;
            return (default, new(text, exception.Reasons.Any(reason => reason.IsImageRefused)));
        }
        finally
        {
            await DeleteAsync(address, CancellationToken.None);
        }
    }

    /// <summary>The end of the output of a server that has stopped.</summary>
    private static string? LastOutput(V1Pod pod) => (pod.Status?.ContainerStatuses ?? [])
        .Select(status => status.State?.Terminated?.Message).OfType<string>()
        .Select(text => string.Join(' ', text.Split('\n', StringSplitOptions.RemoveEmptyEntries).TakeLast(3)))
        .FirstOrDefault();

    /// <summary>Deletes the pod and waits until it is gone, because it counts against quotas until then.</summary>
    private Task DeleteAsync(KubeObjectRef address, CancellationToken cancellationToken) => environment.TryAsync(
        Timeouts.Read,
        async deadline =>
        {
            await client.DeleteAsync(address, deadline);
            var wait = new Wait(
                $"the pod {address.Name} to be deleted", Timeouts.Read, s_pollInterval, environment.Time);
            await wait.UntilAsync(async () => await client.GetAsync(address, deadline) is null, deadline);
        },
        cancellationToken);
}

/// <summary>Why a test pod gave no result.</summary>
/// <param name="IsImageRefused">Whether the registry doesn't know or denies one of its images.</param>
internal sealed record TestPodFailure(string Reason, bool IsImageRefused = false);
