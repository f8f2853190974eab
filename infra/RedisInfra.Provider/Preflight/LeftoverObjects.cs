using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Deletes what the provider has created for a deployment, when all its other resources are deleted. A resource whose
/// creation failed or was interrupted isn't in the state, so nothing else deletes its objects.
/// </summary>
internal sealed class LeftoverObjects(ProviderEnvironment environment, EngineLog log)
{
    private const string Certificate = "Certificate";

    private static readonly (string ApiVersion, string Kind)[] s_monitoring =
        [("monitoring.coreos.com/v1", "PrometheusRule"), ("monitoring.coreos.com/v1", "ServiceMonitor")];

    /// <summary>All other kinds that the provider creates. PVCs are left out, because they may hold data.</summary>
    private static readonly (string ApiVersion, string Kind)[] s_others =
        [("cert-manager.io/v1", Certificate), ("v1", "Pod"), ("v1", "Service"), ("v1", "ConfigMap"), ("v1", "Secret")];

    /// <summary>A failure is only a warning, so that a missing permission doesn't keep a stack forever.</summary>
    public async Task DeleteAsync(Urn urn, DeploymentNeeds inputs, CancellationToken cancellationToken)
    {
        if (inputs.Kubernetes is not { Deployment: { } name } settings)
            return;
        var selector = DeploymentLabels.Selector(settings);
        await environment.TryAsync(
            Timeouts.Leftovers,
            async deadline =>
            {
                var client = await environment.OpenKubernetes(settings, deadline);
                if (await UserAsync(client, inputs, deadline) is { } user)
                {
                    await WarnAsync("Objects", new FailureReason($"they may be in use: {user} still exists"));
                    return;
                }

                var probe = new NfsExportCheck(environment, log, urn, settings, new(inputs.Subject, Exports: []));
                await probe.CleanUpAsync(deadline);
                await DeleteKindsAsync(client, s_others, deadline);
                var monitoring = await environment.OpenKubernetes(
                    settings with { Namespace = inputs.MonitoringNamespace ?? settings.Namespace }, deadline);
                await DeleteKindsAsync(monitoring, s_monitoring, deadline);
            },
            why => WarnAsync("Objects", why), cancellationToken);

        async Task DeleteKindsAsync(IKubeClient client, (string, string)[] kinds, CancellationToken deadline)
        {
            foreach (var (apiVersion, kind) in kinds)
            {
                try
                {
                    await DeleteAsync(client, apiVersion, kind, selector, deadline);
                }
                catch (KubeException exception)
                {
                    await WarnAsync($"{kind}s", FailureReason.From(exception));
                }
            }
        }

        Task WarnAsync(string what, FailureReason why)
        {
            var warning = KubernetesErrors.ObjectsLeftBehind.At(
                inputs.Subject, $"{what} with the labels {selector} weren't deleted: {why.Text}.",
                remedy: $"{DestructiveAdvice.DeleteLeftovers(settings.Namespace)}.");
            return log.WarnAsync(urn, why.ToMessage(warning));
        }
    }

    /// <summary>
    /// Names an object that shows that the deployment still exists; null if there is none. Such an object exists if
    /// only the Preflight is deleted or replaced, or if another Pulumi state has deployed the same name.
    /// </summary>
    private static async Task<string?> UserAsync(
        IKubeClient client, DeploymentNeeds inputs, CancellationToken cancellationToken)
    {
        var mark = inputs.Kubernetes!.AddressOf("ConfigMap", DeploymentMark.Role);
        if (await client.GetAsync(mark, cancellationToken) is not null)
            return mark.DisplayName;
        var pods = inputs.OwnPods is null ? []
            : await client.ListAsync<V1Pod>(inputs.OwnPods, cancellationToken);
        return pods.Where(pod => !pod.IsTerminating())
            .Select(pod => $"Pod {pod.Namespace()}/{pod.Name()}").FirstOrDefault();
    }

    private static async Task DeleteAsync(
        IKubeClient client, string apiVersion, string kind, string selector,
        CancellationToken cancellationToken)
    {
        if (!await client.IsServedAsync(apiVersion, kind, cancellationToken))
            return;
        foreach (var found in await client.ListAsync(apiVersion, kind, selector, cancellationToken))
        {
            var objectRef = new KubeObjectRef(apiVersion, kind, found.Namespace()!, found.Name());
            await client.DeleteAsync(objectRef, cancellationToken);
            // cert-manager doesn't delete a Certificate's Secret, which contains a private key.
            if (kind == Certificate && (string?)found["spec"]?["secretName"] is { } secret)
                await client.DeleteAsync(new("v1", "Secret", objectRef.Namespace, secret), cancellationToken);
        }
    }
}
