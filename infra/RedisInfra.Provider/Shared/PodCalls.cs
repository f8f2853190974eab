using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;

namespace RedisInfra.Provider.Shared;

/// <summary>What the provider does with the pods of a client's namespace.</summary>
internal static class PodCalls
{
    /// <summary>The IPs of all pods by name; "" for a pod that has none yet.</summary>
    public static async Task<IReadOnlyDictionary<string, string>> PodIpsAsync(
        this IKubeClient client, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync<V1Pod>(null, cancellationToken);
        return pods.ToDictionary(pod => pod.Name(), pod => pod.Status?.PodIP ?? "", StringComparer.Ordinal);
    }

    /// <summary>The pods that the selector matches, and that are absent because of their nodes.</summary>
    public static Task<IReadOnlyList<AbsentPod>> FindAbsentPodsAsync(
        this IKubeClient client, string selector, CancellationToken cancellationToken) =>
        client.Outages.FindAsync(client.Context.Namespace, selector, cancellationToken);

    /// <summary>Calls the agent in a pod. While the agent is down, a Redis server describes itself.</summary>
    /// <exception cref="IOException">The agent doesn't answer.</exception>
    public static async Task<AgentReply> AskAgentAsync(
        this IKubeClient client, V1Pod pod, AgentCall call, CancellationToken cancellationToken)
    {
        var agent = PodAgent.From(pod);
        try
        {
            return await client.CallAsync(agent, call, cancellationToken);
        }
        catch (IOException failure) when (call is AgentCall.Describe && agent.Container == ServerContainers.Redis)
        {
            var current = await client.GetAsync<V1Pod>(null, agent.Pod, cancellationToken);
            if (current is null)
                throw;
            // An agent that keeps crashing runs for a moment each time, but doesn't listen.
            var isDown = PodAgent.IsDown(current) || ServerWithoutAgent.IsRefused(failure);
            if (!isDown)
                throw;
            var files = await PodAgent.FilesAsync(client, current, cancellationToken);
            var server = new ServerWithoutAgent(
                agent.Pod, files, (port, deadline) => client.PortForwardAsync(agent.Pod, port, null, deadline));
            return await server.DescribeAsync(cancellationToken);
        }
    }

    /// <summary>Asks the agents of the Redis servers among these pods for their flushes; null for no answer.</summary>
    public static async Task<List<(string Pod, IReadOnlyList<NotedFlush>? Flushes)>> ReadFlushesAsync(
        this ProviderEnvironment environment, IKubeClient client, IEnumerable<V1Pod> pods,
        CancellationToken cancellationToken)
    {
        var servers = pods.Where(pod => pod.ServerContainer() == ServerContainers.Redis);
        return [.. await Concurrently.SelectAsync(servers, ReadAsync)];

        async Task<(string, IReadOnlyList<NotedFlush>?)> ReadAsync(V1Pod pod)
        {
            var reply = await environment.CallAsync(client, pod, new AgentCall.Describe(), cancellationToken);
            return (pod.Name(), reply.Flushes);
        }
    }

    /// <summary>Makes switchovers with the agents in these pods.</summary>
    public static AgentSwitchover Switchovers(this IKubeClient client, ProviderEnvironment environment) =>
        new(client.Agents(environment), environment.Time);

    /// <summary>Reaches the agents in these pods by the names of the pods.</summary>
    public static AgentCaller Agents(this IKubeClient client, ProviderEnvironment environment) =>
        async (name, call, cancellationToken) => await client.GetAsync<V1Pod>(null, name, cancellationToken) is { } pod
            ? await environment.CallAsync(client, pod, call, cancellationToken)
            : new(AgentOutcome.Unavailable, "the pod doesn't exist");

    /// <summary>
    /// Makes the kubelet write the current content of Secrets into a pod now, instead of within two minutes.
    /// </summary>
    public static Task RefreshPodAsync(this IKubeClient client, string pod, CancellationToken cancellationToken)
    {
        // Any change of a pod makes the kubelet refresh its volumes.
        var patch = MergePatch.Annotations(new JsonObject { ["redisinfra.io/refreshed"] = $"{Guid.NewGuid():N}" });
        return client.PatchIfExistsAsync(Kinds.Pod, null, pod, patch, null, cancellationToken);
    }

    /// <summary>Deletes the pod with this UID, if it exists. Another pod that has its name by now stays.</summary>
    public static Task DeletePodAsync(
        this IKubeClient client, string pod, string uid, CancellationToken cancellationToken) =>
        client.DeleteAsync("v1", "Pod", null, pod, new() { Uid = uid }, cancellationToken);
}
