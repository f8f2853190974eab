using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Pods;

namespace RedisInfra.Provider.Shared;

/// <summary>Pods and PVCs of one namespace, through the Kubernetes API.</summary>
internal sealed class KubernetesPods : IKubernetesPods
{
    private readonly KubeClient _client;
    private readonly string _namespace;

    public KubernetesPods(KubeClient client, string @namespace)
    {
        _client = client;
        _namespace = @namespace;
    }

    public static async Task<IKubernetesPods> OpenAsync(
        KubernetesSettings settings, CancellationToken cancellationToken) =>
        new KubernetesPods(
            await KubeClient.ShareAsync(settings.Target, cancellationToken), settings.Namespace);

    public static bool IsError(Exception exception) => exception is KubeException;

    public Task<Stream> TunnelAsync(string pod, int port, CancellationToken cancellationToken) =>
        _client.PortForwardAsync(pod, port, _namespace, cancellationToken);

    public async Task<IReadOnlyDictionary<string, string>> PodIpsAsync(CancellationToken cancellationToken)
    {
        var pods = await _client.ListAsync<V1Pod>(_namespace, null, cancellationToken);
        return pods.ToDictionary(pod => pod.Name(), pod => pod.Status?.PodIP ?? "", StringComparer.Ordinal);
    }

    public async Task<IReadOnlyList<PodState>> PodsAsync(string selector, CancellationToken cancellationToken)
    {
        var pods = await _client.ListAsync<V1Pod>(_namespace, selector, cancellationToken);
        return [.. pods.Select(Read)];
    }

    public Task<IReadOnlyList<AbsentPod>> AbsentAsync(string selector, CancellationToken cancellationToken) =>
        _client.Outages.FindAsync(_namespace, selector, cancellationToken);

    public async Task<AgentReply> CallAsync(PodAgent agent, AgentCall call, CancellationToken cancellationToken)
    {
        try
        {
            return await agent.CallAsync(_client, _namespace, call, cancellationToken);
        }
        catch (IOException failure) when (call is AgentCall.Describe && agent.Container == ServerContainers.Redis)
        {
            var pod = await _client.GetAsync<V1Pod>(_namespace, agent.Pod, cancellationToken);
            if (pod is null)
                throw;
            // An agent that keeps crashing runs for a moment each time, but doesn't listen.
            var isDown = PodAgent.IsDown(pod) || ServerWithoutAgent.IsRefused(failure);
            if (!isDown)
                throw;
            var files = await PodAgent.FilesAsync(_client, pod, cancellationToken);
            var server = new ServerWithoutAgent(
                agent.Pod, files, (port, deadline) => TunnelAsync(agent.Pod, port, deadline));
            return await server.DescribeAsync(cancellationToken);
        }
    }

    public async Task RefreshAsync(string pod, string mark, CancellationToken cancellationToken)
    {
        var patch = MergePatch.Annotations(new JsonObject { ["redisinfra.io/refreshed"] = mark });
        try
        {
            await _client.PatchAsync("v1", "Pod", _namespace, pod, patch, null, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsNotFound)
        {
            // A new pod mounts the current content.
        }
    }

    public async Task<IReadOnlyDictionary<string, string>> SecretAsync(
        string name, CancellationToken cancellationToken)
    {
        var secret = await _client.GetAsync<V1Secret>(_namespace, name, cancellationToken);
        return secret?.Strings() ?? [];
    }

    public Task<IReadOnlyList<string>> WorkloadsAsync(string selector, CancellationToken cancellationToken) =>
        NamesAsync("apps/v1", "StatefulSet", selector, cancellationToken);

    public Task<IReadOnlyList<string>> ListPvcsAsync(string selector, CancellationToken cancellationToken) =>
        NamesAsync("v1", "PersistentVolumeClaim", selector, cancellationToken);

    public Task DeletePvcAsync(string name, CancellationToken cancellationToken) =>
        _client.DeleteAsync("v1", "PersistentVolumeClaim", _namespace, name, null, cancellationToken);

    public ValueTask DisposeAsync() => _client.DisposeAsync();

    private async Task<IReadOnlyList<string>> NamesAsync(
        string version, string kind, string selector, CancellationToken cancellationToken)
    {
        var list = await _client.ListAsync(
            version, kind, _namespace, new KubeSelector(Labels: selector), cancellationToken);
        return [.. list.Items.Select(item => item.Name()).Order(StringComparer.Ordinal)];
    }

    internal static PodState Read(V1Pod pod)
    {
        var agent = PodAgent.From(pod);
        // If no container has the name of a server, any container may run the server.
        var isRunning = (pod.Status?.ContainerStatuses ?? [])
            .Where(status => agent.Container == "" || status.Name == agent.Container)
            .Any(status => status.State?.Running is not null);
        return new PodState(pod.Name(), isRunning, pod.HasEnded())
        {
            Container = agent.Container,
            AgentSecret = agent.Secret,
            IsReady = agent.Container != "" && PodDiagnosis.IsReady(pod),
            Secrets = [.. PodAgent.MountedSecrets(pod)],
            AccessKeys = [.. PodAgent.AccessSecrets(pod).SelectMany(secret => secret.Files, (_, file) => file.Key)],
        };
    }
}
