using k8s.Models;
using Pulumi;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Removal;

/// <summary>Refuses a scale-in that would erase the last copy of a flush. <see cref="KeptFlushes"/> decides.</summary>
/// <param name="subject">The deployment in messages.</param>
/// <param name="allowed">The argument AllowDataLoss.</param>
/// <param name="leaving">The names of the pods that leave.</param>
/// <param name="staying">The names of the pods that stay.</param>
internal sealed class LeavingFlushes(
    ProviderEnvironment environment, EngineLog log, KubernetesSettings settings, string subject, string allowed,
    IReadOnlyCollection<string> leaving, IReadOnlyCollection<string> staying)
{
    /// <summary>Also shows the losses that the user has allowed.</summary>
    public async Task PreviewAsync(Urn urn, CancellationToken cancellationToken)
    {
        var allowedRisks = await environment.AskAsync(Timeouts.Plan, RefuseAsync, cancellationToken);
        foreach (var risk in allowedRisks ?? [])
            await log.WarnAsync(urn, EffectKind.DataLoss, DataCheckResource.Describe(risk));
    }

    /// <summary>An agent that doesn't answer blocks nothing, because removing its pod may be the repair.</summary>
    /// <returns>The risks that the user has allowed.</returns>
    /// <exception cref="DiagnosticException">A risk isn't allowed.</exception>
    public async Task<List<Risk>> RefuseAsync(CancellationToken cancellationToken)
    {
        if (leaving.Count == 0)
            return [];
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var pods = await client.ListAsync<V1Pod>(null, cancellationToken);
        var leavingPods = pods.Where(pod => leaving.Contains(pod.Name())).ToList();
        var members = await environment.ReadFlushesAsync(client, leavingPods, cancellationToken);
        if (KeptFlushes.LostWith(leaving, members).Count == 0)
            return [];

        var stayingPods = pods.Where(pod => staying.Contains(pod.Name()));
        members = [.. members, .. await environment.ReadFlushesAsync(client, stayingPods, cancellationToken)];
        var lost = KeptFlushes.LostWith(leaving, members);
        var risks = KeptFlushes.OfScaleIn(subject, lost, allowed, leavingPods.Select(pod => pod.Uid())).ToList();
        if (risks.Select(entry => entry.Consent.Refusal(entry.Risk)).OfType<Diagnostic>().ToList() is [_, ..] refusals)
            throw new DiagnosticException(refusals);
        return risks.ConvertAll(entry => entry.Risk);
    }
}
