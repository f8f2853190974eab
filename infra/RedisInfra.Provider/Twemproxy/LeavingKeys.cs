using k8s.Models;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>Refuses a scale-in of a pool without proxies that loses keys. <see cref="PodDeletion"/> decides.</summary>
internal static class LeavingKeys
{
    /// <returns>The loss that the user has allowed; null if nothing is lost.</returns>
    /// <exception cref="DiagnosticException">The loss isn't allowed.</exception>
    public static async Task<Risk?> RefuseAsync(
        ProviderEnvironment environment, Change<RingInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        if (change.OldInputs?.Spec.PodsRemovedBy(inputs.Spec).ToList() is not [_, ..] leaving)
            return null;

        var client = await environment.OpenKubernetes(inputs.RequireKubernetes(), cancellationToken);
        var pods = await client.ListAsync<V1Pod>(null, cancellationToken);
        var answers = await Concurrently.SelectAsync(
            pods.Where(pod => leaving.Contains(pod.Name())),
            pod => PodDeleter.ReadAsync(environment, client, pod, cancellationToken));
        if (PodDeletion.LossWithoutMove(inputs.Where, leaving, [.. answers]) is not { } loss)
            return null;
        var refusal = new Consent(inputs.AllowDataLoss ?? "", inputs.ChangeId ?? "").Refusal(loss);
        return refusal is null ? loss : throw new DiagnosticException(refusal);
    }
}
