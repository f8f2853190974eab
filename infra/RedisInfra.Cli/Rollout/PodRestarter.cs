using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Rollout;

/// <summary>Deletes pods through the <see cref="PodDeleter"/> that updates use, without a consent to a loss.</summary>
internal sealed class PodRestarter(ProviderEnvironment environment, KubernetesSettings settings, IKubeClient client)
{
    private readonly PodDeleter _deleter = new(environment, client);

    public static async Task<PodRestarter> OpenAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var environment = ProviderEnvironment.System(CancellationToken.None);
        return new(environment, settings, await environment.OpenKubernetes(settings, cancellationToken));
    }

    /// <summary>Deletes the pod, unless that would lose data or apply a change.</summary>
    /// <param name="isDryRun">Whether the pod is only checked.</param>
    /// <returns>The reason why the pod must stay; null if there is none.</returns>
    public async Task<Diagnostic?> TryDeleteAsync(
        ObservedPod observed, bool isDryRun, CancellationToken cancellationToken)
    {
        var pod = await client.GetAsync<V1Pod>(settings.Namespace, observed.Name, cancellationToken);
        if (pod is null || pod.Uid() != observed.Uid)
            return null; // Somebody else has just deleted the pod.

        var set = StuckPods.SetOf(pod) is { } name
            ? await client.GetAsync<V1StatefulSet>(settings.Namespace, name, cancellationToken)
            : null;
        var revisions = new PodRevisions();
        await revisions.ReadAsync(client, [pod], set is null ? [] : [set], cancellationToken);
        if (set is not null && RestartRules.IsOutdated(pod, set, revisions))
        {
            return HealthErrors.UpdateUnfinished.At(
                observed.Name,
                "The pod's StatefulSet has a newer pod template than the pod.",
                cause: "A restart would apply that change, and only an update checks a change against the data.",
                remedy: "Wait for the running update, or run `redisinfra up`, which applies it.");
        }

        if (!observed.IsDataServer)
        {
            if (!isDryRun)
                await client.DeletePodAsync(observed.Name, observed.Uid, cancellationToken);
            return null;
        }

        var verdict = await _deleter.CheckAsync(pod, set, cancellationToken);
        if (!verdict.IsSafe)
            return PodDeletion.ManualRefusal(verdict.Data);
        return isDryRun ? null : await _deleter.TryDeleteAsync(pod, set, verdict, cancellationToken);
    }

    public Task<MemberPlaces> ReadPlacesAsync(IEnumerable<string> members, CancellationToken cancellationToken) =>
        MemberPlaces.ReadAsync(client, settings, members, cancellationToken);
}
