using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.StandIns.Plugins.Kubernetes;

namespace StandIns.Plugins.Tests.Kubernetes;

internal sealed class FakeSource(ICluster cluster) : IClusterSource
{
    public bool IsReachable { get; set; } = true;

    public Task<string> NamespaceAsync(KubernetesSettings settings, CancellationToken cancellationToken) =>
        Task.FromResult(settings.Namespace ?? "default");

    public Task<string?> EntryAsync(KubernetesSettings settings, CancellationToken cancellationToken) =>
        Task.FromResult(settings.Context is null ? null : $"https://{settings.Context.TrimEnd('2')}");

    public Task<ICluster> OpenAsync(KubernetesSettings settings, CancellationToken cancellationToken) => IsReachable
        ? Task.FromResult(cluster)
        : throw new DiagnosticException(
            KubernetesErrors.ApiServerUnreachable.At("context \"none\""));
}
