using System.Net;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Provider.Shared;

/// <summary>Objects of any kind, through the Kubernetes API.</summary>
internal sealed class KubernetesObjects : IKubernetesObjects
{
    private readonly KubeClient _client;
    private readonly KubernetesSettings _settings;

    private KubernetesObjects(KubeClient client, KubernetesSettings settings)
    {
        _client = client;
        _settings = settings;
    }

    public TimeSpan ClockOffset => _client.ClockOffset;

    public static async Task<IKubernetesObjects> OpenAsync(
        KubernetesSettings settings, CancellationToken cancellationToken) => new KubernetesObjects(
        await KubeClient.ShareAsync(settings.Target, cancellationToken), settings);

    public async Task<bool> IsServedAsync(string apiVersion, string kind, CancellationToken cancellationToken) =>
        await _client.FindResourceAsync(apiVersion, kind, cancellationToken) is not null;

    public Task<JsonObject?> GetAsync(KubeObjectRef value, CancellationToken cancellationToken) =>
        _client.GetAsync(value.ApiVersion, value.Kind, value.Namespace, value.Name, cancellationToken);

    public Task<JsonObject?> GetMetadataAsync(KubeObjectRef value, CancellationToken cancellationToken) =>
        _client.GetMetadataAsync(value.ApiVersion, value.Kind, value.Namespace, value.Name, cancellationToken);

    public async Task<IReadOnlyList<JsonObject>> ListAsync(
        string apiVersion, string kind, string? labels, CancellationToken cancellationToken) =>
        (await _client.ListAsync(apiVersion, kind, null, new KubeSelector(labels), cancellationToken)).Items;

    // All these objects are ours, so a field that somebody has changed by hand is reverted.
    public Task ApplyAsync(JsonObject value, CancellationToken cancellationToken)
    {
        var manifest = WrittenContent.On(DeploymentLabels.On(value, _settings));
        return _client.ApplyAsync(manifest, new ApplyOptions { Force = true }, cancellationToken);
    }

    public Task TryAsync(JsonObject value, CancellationToken cancellationToken) =>
        _client.ApplyAsync(value, new ApplyOptions { DryRun = true }, cancellationToken);

    public Task WaitAsync(
        JsonObject value, ReadinessOptions options, Action<string> report, CancellationToken cancellationToken) =>
        new ReadinessWaiter(_client, options).WaitAsync(value, report, cancellationToken);

    public Task<LogLine> RunAsync(
        BackupJob job, string command, Action<string> report, CancellationToken cancellationToken) =>
        job.RunAsync(_client, [command], report, cancellationToken);

    public Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken) =>
        _client.TryEvictAsync(pod, uid, cancellationToken);

    public async Task DeletePodAsync(string pod, string uid, CancellationToken cancellationToken)
    {
        try
        {
            await _client.DeleteAsync("v1", "Pod", _settings.Namespace, pod, new() { Uid = uid }, cancellationToken);
        }
        catch (KubeException exception) when (exception.Status == HttpStatusCode.Conflict)
        {
            // Somebody else has deleted the pod, and its workload has replaced it.
        }
    }

    // Deletes with background propagation, because by default a deleted Job leaves its pods running.
    public Task DeleteAsync(KubeObjectRef value, CancellationToken cancellationToken) => _client.DeleteAsync(
        value.ApiVersion, value.Kind, value.Namespace, value.Name, new() { PropagationPolicy = "Background" },
        cancellationToken);

    public ValueTask DisposeAsync() => _client.DisposeAsync();
}
