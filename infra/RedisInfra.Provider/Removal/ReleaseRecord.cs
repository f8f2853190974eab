using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Removal;

/// <summary>
/// The ConfigMap NAME-releases, which has the <see cref="PodReleases"/> of a deployment. The releases are in
/// Kubernetes, because one resource gives a release and another acts on it, possibly in a later run.
/// </summary>
internal sealed class ReleaseRecord(ProviderEnvironment environment, KubernetesSettings settings)
{
    private readonly OwnConfigMap _configMap = new(environment, settings, PodReleases.Role);

    public async Task<PodReleases> ReadAsync(CancellationToken cancellationToken)
    {
        var found = await _configMap.ReadAsync(cancellationToken);
        return PodReleases.Parse(found?.As<V1ConfigMap>().Data ?? new Dictionary<string, string>());
    }

    /// <summary>
    /// Changes some entries, and removes those without a value. The drains of several pools may do that at once.
    /// </summary>
    public async Task ChangeAsync(IEnumerable<(string Key, string? Value)> entries, CancellationToken cancellationToken)
    {
        var data = new JsonObject();
        foreach (var (key, value) in entries)
            data[key] = value;
        if (data.Count > 0)
            await _configMap.PatchAsync(new JsonObject { ["data"] = data }, mayCreate: true, cancellationToken);
    }

    /// <summary>Lets <c>destroy</c> remove a new deployment whose first update doesn't reach its HealthCheck.</summary>
    public async Task BeginAsync(CancellationToken cancellationToken)
    {
        if (await ReadAsync(cancellationToken) is { Groups: null })
            await ChangeAsync([PodReleases.Keep(groups: [])], cancellationToken);
    }

    /// <summary>Revokes the releases of these pods, as far as they have any.</summary>
    public async Task RevokeAsync(IEnumerable<string> pods, CancellationToken cancellationToken)
    {
        var releases = await ReadAsync(cancellationToken);
        await ChangeAsync(pods.Where(releases.Drained.ContainsKey).Select(PodReleases.Revoke), cancellationToken);
    }

    /// <summary>
    /// Whether the group in the settings is being removed. A run that declares the group overrules an earlier release,
    /// before its HealthCheck has revoked that.
    /// </summary>
    /// <exception cref="DiagnosticException">The group is being removed, but the deployment is protected.</exception>
    public async Task<bool> IsGroupRemovedAsync(PodReleases releases, CancellationToken cancellationToken)
    {
        if (settings.Group is not { } group || !releases.IsReleased(group) || environment.Declared.HasGroupOf(settings))
            return false;
        await RefuseProtectedAsync(cancellationToken);
        return true;
    }

    /// <exception cref="DiagnosticException">The deployment is protected.</exception>
    public async Task RefuseProtectedAsync(CancellationToken cancellationToken)
    {
        var mark = settings.AddressOf("ConfigMap", DeploymentMark.Role);
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var existing = await client.GetAsync(mark, cancellationToken);
        if (existing?.Metadata().Annotations.Find(ProtectedAnnotation.Key) is null)
            return;
        throw new DiagnosticException(KubernetesErrors.Protected.At(
            settings.Deployment ?? "",
            remedy: "If you do want to delete it, remove protect and run up first. If up can't get that far, run "
                + $"kubectl annotate configmap -n {mark.Namespace} {mark.Name} {ProtectedAnnotation.Key}- instead."));
    }
}
