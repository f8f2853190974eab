using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// The only code that deletes pods with data. It asks the servers, and <see cref="PodDeletion"/> decides.
/// </summary>
internal sealed class PodDeleter(ProviderEnvironment environment, IKubernetesObjects objects, IKubernetesPods pods)
{
    private const string Instance = "app.kubernetes.io/instance";

    /// <summary>Containers with data come first, because somebody's sidecar may have one of these names too.</summary>
    private static readonly string[] s_servers =
        [ServerContainers.Redis, ServerContainers.Zookeeper, ServerContainers.Sentinel];

    /// <inheritdoc cref="PodData.IsLossAllowed"/>
    public bool IsLossAllowed { get; init; }

    /// <summary>Deletes a pod, unless data would be lost with it.</summary>
    /// <param name="pod">The pod.</param>
    /// <param name="set">Its StatefulSet.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>Null if it was deleted; otherwise why it stays.</returns>
    public async Task<Diagnostic?> TryDeleteAsync(JsonObject pod, JsonObject set, CancellationToken cancellationToken)
    {
        if (ServerOf(pod) == ServerContainers.Sentinel)
        {
            await objects.DeletePodAsync(pod.Name(), pod.Uid(), cancellationToken);
            return null;
        }

        var declared = DurabilityAnnotation.Parse(
            (string?)set["metadata"]?["annotations"]?[DurabilityAnnotation.Key]) ?? Durability.Volume;
        var data = await ReadAsync(environment, pods, pod, cancellationToken) with { IsLossAllowed = IsLossAllowed };
        var needsCopy = !PodDeletion.IsAllowed(declared, data, []);
        if (needsCopy && !await HasCopyAsync(declared, data, pod, cancellationToken))
        {
            var lacksConsent = PodDeletion.IsAllowed(declared, data with { IsLossAllowed = true }, []);
            return lacksConsent ? PodDeletion.ConsentRefusal(data) : PodDeletion.Refusal(data);
        }

        // The PVCs are read last, because asking the servers can take seconds.
        if (await VolumeFaults.FindAsync(objects, pod, cancellationToken) is [var fault, ..])
            return fault.Refusal(pod.Name());

        // A drain may evict the copy at this moment. The budget of both pods only lets one of them go.
        if (needsCopy && data.IsReady)
        {
            var isEvicted = await objects.TryEvictAsync(pod.Name(), pod.Uid(), cancellationToken);
            return isEvicted ? null : PodDeletion.BudgetRefusal(data);
        }

        await objects.DeletePodAsync(pod.Name(), pod.Uid(), cancellationToken);
        return null;
    }

    /// <summary>Asks the server in a pod what it holds.</summary>
    public static async Task<PodData> ReadAsync(
        ProviderEnvironment environment, IKubernetesPods pods, JsonObject pod, CancellationToken cancellationToken) =>
        new(pod.Name(), PodDiagnosis.IsEphemeral(pod), PodDiagnosis.WasReady(pod),
            await AskAsync(environment, pods, pod, cancellationToken))
        { IsReady = PodDiagnosis.IsReady(pod), GracePeriod = PodDiagnosis.GracePeriod(pod) };

    /// <summary>Asks no more pods than necessary, those of the same StatefulSet first.</summary>
    private async Task<bool> HasCopyAsync(
        Durability declared, PodData data, JsonObject pod, CancellationToken cancellationToken)
    {
        var ready = (await ReadyAsync()).Where(one => one.Name() != data.Name && ServerOf(one) == ServerOf(pod))
            .GroupBy(one => StuckPods.SetOf(one) == StuckPods.SetOf(pod)).OrderByDescending(group => group.Key);
        var others = new List<(string Uid, ServerData Data)>();
        foreach (var some in ready.SelectMany(group => group.Chunk(Concurrently.Limit)))
        {
            others.AddRange(await Task.WhenAll(
                some.Select(async one => (one.Uid(), await AskAsync(environment, pods, one, cancellationToken)))));
            // Asking can take seconds, and a pod that somebody has deleted meanwhile still answers.
            var staying = (await ReadyAsync()).Select(one => one.Uid()).ToHashSet();
            others.RemoveAll(other => !staying.Contains(other.Uid));
            if (PodDeletion.IsAllowed(declared, data, [.. others.Select(other => other.Data)]))
                return true;
        }

        return false;

        async Task<IEnumerable<JsonObject>> ReadyAsync() => (await objects.ListAsync(
            "v1", "Pod", $"{Instance}={pod["metadata"]?["labels"]?[Instance]}", cancellationToken))
            .Where(PodDiagnosis.IsReady);
    }

    private static async Task<ServerData> AskAsync(
        ProviderEnvironment environment, IKubernetesPods pods, JsonObject pod, CancellationToken cancellationToken)
    {
        if (ServerOf(pod) is not { } container)
            return new ServerData.Unreachable(ServerContainers.Missing);
        if (container == ServerContainers.Zookeeper)
            return new ServerData.Zookeeper();
        if (!PodDiagnosis.IsRunning(pod, container))
            return new ServerData.Stopped();
        var why = "";
        var agent = PodAgent.From(pod) with { Container = container };
        var reply = await environment.AskAsync(
            Timeouts.Read, token => pods.CallAsync(agent, new AgentCall.Describe(), token),
            reason => Task.FromResult(why = reason), cancellationToken);
        var server = reply is null ? new ServerData.Unreachable(why) : reply.ToServerData();
        // A ready pod has a server, even if the usual port is closed.
        return server is ServerData.Stopped && PodDiagnosis.IsReady(pod)
            ? new ServerData.Unreachable("it refuses the connection") : server;
    }

    private static string? ServerOf(JsonObject pod) => s_servers.FirstOrDefault(name =>
        (pod["spec"]?["containers"] as JsonArray ?? []).Any(container => (string?)container?["name"] == name));
}
