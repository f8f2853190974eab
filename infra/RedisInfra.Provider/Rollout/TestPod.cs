using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Rollout;

/// <summary>Runs a short-lived pod, such as <see cref="DeclaredPod.AsTestPod"/>, and deletes it again.</summary>
internal sealed class TestPod(ProviderEnvironment environment, IKubernetesObjects objects, IKubernetesPods pods)
{
    private static readonly TimeSpan s_readyWithin = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_lookAgain = TimeSpan.FromMilliseconds(200);

    /// <summary>What the Redis server in it reports, if it has one; or why it doesn't start.</summary>
    public async Task<(DataSummary? Found, string? Failure)> RunAsync(
        JsonObject pod, bool isRedis, Action<string> report, CancellationToken cancellationToken)
    {
        var (reply, failure) = await CallAsync(
            pod,
            token => isRedis
                ? pods.CallAsync(PodAgent.From(pod), new AgentCall.Describe(), token) : Task.FromResult(AgentReply.Done),
            report, cancellationToken);
        if (reply is null || !isRedis)
            return (null, failure);
        return reply.Server is { } server && DataSummary.From(server) is { Version: not null } found
            ? (found, null) : (null, reply.Message);
    }

    /// <summary>The reply to a call that is made when the pod is ready; or why the pod doesn't start.</summary>
    public async Task<(AgentReply? Reply, string? Failure)> CallAsync(
        JsonObject pod, Func<CancellationToken, Task<AgentReply>> call, Action<string> report,
        CancellationToken cancellationToken)
    {
        var place = new ObjectText("v1", "Pod", pod.Namespace()!, pod.Name(), "");
        // That of a killed run.
        await DeleteAsync(place, cancellationToken);
        try
        {
            await objects.ApplyAsync(pod, cancellationToken);
            await objects.WaitAsync(
                await objects.GetAsync(place, cancellationToken) ?? pod, s_readyWithin, report, cancellationToken);
            return (await call(cancellationToken), null);
        }
        catch (KubeException exception)
        {
            return (null, exception.Message);
        }
        catch (ReadinessException exception)
        {
            return (null, LastWords(exception.Last) ?? exception.Message);
        }
        finally
        {
            await DeleteAsync(place, CancellationToken.None);
        }
    }

    /// <summary>The end of the output of a server that has stopped.</summary>
    private static string? LastWords(JsonObject pod) => DeclaredPod.Items(pod["status"]?["containerStatuses"])
        .Select(status => (string?)status["state"]?["terminated"]?["message"]).OfType<string>()
        .Select(text => string.Join(' ', text.Split('\n', StringSplitOptions.RemoveEmptyEntries).TakeLast(3)))
        .FirstOrDefault();

    /// <summary>Waits until it is gone, because it counts against quotas until then.</summary>
    private Task DeleteAsync(ObjectText place, CancellationToken cancellationToken) => environment.TryAsync(
        Timeouts.Read,
        async token =>
        {
            await objects.DeleteAsync(place, token);
            var wait = new Wait($"the pod {place.Name} to be deleted", Timeouts.Read, s_lookAgain, environment.Time);
            await wait.UntilAsync(async () => await objects.GetAsync(place, token) is null, token);
        },
        _ => Task.CompletedTask, cancellationToken);
}
