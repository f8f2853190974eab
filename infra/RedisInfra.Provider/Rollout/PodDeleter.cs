using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>The only code that deletes pods. It asks the servers, and <see cref="PodDeletion"/> decides.</summary>
internal sealed class PodDeleter(
    ProviderEnvironment environment, KubernetesSettings settings, IKubernetesObjects objects, IKubernetesPods pods)
{
    /// <summary>The most pods that are asked at the same time.</summary>
    public const int MaxAtOnce = 16;

    private const string Instance = "app.kubernetes.io/instance";
    private const string RedisContainer = "redis", ZookeeperContainer = "zookeeper";

    private static readonly string[] s_ask =
        ["sh", "-c", "printf %s \"$0\" | timeout 8 sh /etc/redisinfra/cli.sh -h 127.0.0.1", ServerData.Commands];

    /// <summary>Deletes a pod, unless data would be lost with it.</summary>
    /// <param name="pod">The pod.</param>
    /// <param name="set">Its StatefulSet.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>Null if it was deleted; otherwise why it stays.</returns>
    public async Task<Diagnostic?> TryDeleteAsync(JsonObject pod, JsonObject set, CancellationToken cancellationToken)
    {
        if (HasContainer(pod, RedisContainer) || HasContainer(pod, ZookeeperContainer))
        {
            var declared = DurabilityAnnotation.Parse(
                (string?)set["metadata"]?["annotations"]?[DurabilityAnnotation.Key]) ?? Durability.Volume;
            var data = new PodData(
                pod.Name(), PodDiagnosis.IsEphemeral(pod), PodDiagnosis.WasReady(pod),
                await AskAsync(pod, cancellationToken))
            { IsReady = PodDiagnosis.IsReady(pod) };
            if (!await IsAllowedAsync(declared, data, pod, cancellationToken))
                return PodDeletion.Refusal(data);
        }

        await objects.DeleteAsync(new("v1", "Pod", settings.Namespace, pod.Name(), ""), cancellationToken);
        return null;
    }

    /// <summary>Asks no more pods than necessary, those of the same StatefulSet first.</summary>
    private async Task<bool> IsAllowedAsync(
        Durability declared, PodData data, JsonObject pod, CancellationToken cancellationToken)
    {
        if (PodDeletion.IsAllowed(declared, data, []))
            return true;
        var all = await objects.ListAsync(
            "v1", "Pod", $"{Instance}={pod["metadata"]?["labels"]?[Instance]}", cancellationToken);
        var container = HasContainer(pod, RedisContainer) ? RedisContainer : ZookeeperContainer;
        var ready = all.Where(one => one.Name() != data.Name)
            .Where(one => PodDiagnosis.IsReady(one) && HasContainer(one, container))
            .GroupBy(one => StuckPods.SetOf(one) == StuckPods.SetOf(pod)).OrderByDescending(group => group.Key);
        var others = new List<ServerData>();
        foreach (var some in ready.SelectMany(group => group.Chunk(MaxAtOnce)))
        {
            others.AddRange(await Task.WhenAll(some.Select(one => AskAsync(one, cancellationToken))));
            if (PodDeletion.IsAllowed(declared, data, others))
                return true;
        }

        return false;
    }

    private async Task<ServerData> AskAsync(JsonObject pod, CancellationToken cancellationToken)
    {
        if (!HasContainer(pod, RedisContainer))
            return new ServerData.Zookeeper();
        if (!PodDiagnosis.IsRunning(pod, RedisContainer))
            return new ServerData.Stopped();
        using var deadline = new CancellationTokenSource(Timeouts.Read, environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        try
        {
            var (_, output) = await pods.ExecAsync(pod.Name(), RedisContainer, s_ask, either.Token);
            var server = ServerData.Parse(output);
            // A ready pod has a server, even if the usual port is closed.
            return server is ServerData.Stopped && PodDiagnosis.IsReady(pod)
                ? new ServerData.Silent("it refuses the connection") : server;
        }
        catch (Exception exception)
            when (!cancellationToken.IsCancellationRequested && ProviderEnvironment.IsUnreachable(exception))
        {
            return new ServerData.Silent(deadline.IsCancellationRequested ? "no answer" : exception.Message);
        }
    }

    private static bool HasContainer(JsonObject pod, string name) =>
        (pod["spec"]?["containers"] as JsonArray ?? []).Any(container => (string?)container?["name"] == name);
}
