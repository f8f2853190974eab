using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Removal;

/// <summary>
/// The last guard of the pods of one StatefulSet with data. Pulumi deletes such a StatefulSet without its pods, so they
/// serve until they are deleted here (ADR 0038).
/// </summary>
internal sealed class PodKeeper(ProviderEnvironment environment, EngineLog log, SpecInputs<VolumesSpec> inputs)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    /// <summary>The time that a kubelet gets after a pod's grace period to report that the pod has ended.</summary>
    private static readonly TimeSpan s_reportTimeout = TimeSpan.FromSeconds(30);

    private readonly ReleaseRecord _record = new(environment, inputs.Kubernetes);

    /// <summary>Kubernetes deletes the pods of a StatefulSet that shrinks, so they need their release first.</summary>
    /// <exception cref="DiagnosticException">The new size leaves out a pod that wasn't drained.</exception>
    public async Task RefuseUndrainedAsync(VolumesSpec old, CancellationToken cancellationToken)
    {
        var leaving = old.Pods.Except(inputs.Spec.Pods).ToList();
        if (leaving.Count == 0)
            return;
        var releases = await _record.ReadAsync(cancellationToken);
        if (leaving.Except(releases.Drained.Keys).ToList() is [_, ..] undrained)
            throw new DiagnosticException(PodDeletion.ShrinkRefusal(undrained));
    }

    /// <summary>
    /// Deletes all pods that the StatefulSet has left, or none of them, and waits until they are gone.
    /// </summary>
    /// <exception cref="DiagnosticException">A pod isn't released, and its server may still be needed.</exception>
    public async Task RemoveAsync(Urn urn, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var workload = inputs.Spec.Workload;
        if (await client.GetAsync<V1StatefulSet>(null, workload, cancellationToken) is { } set && !set.IsTerminating())
        {
            await log.WarnAsync(urn, $"keeps the pods of {Kinds.StatefulSet} {workload}, which Pulumi hasn't deleted");
            return;
        }

        var pods = await ListAsync(client, cancellationToken);
        var releases = await _record.ReadAsync(cancellationToken);
        if (!await _record.IsGroupRemovedAsync(releases, cancellationToken))
            await RefuseNeededAsync(client, pods, releases, cancellationToken);

        foreach (var pod in pods)
            await client.DeletePodAsync(pod.Name(), pod.Uid(), cancellationToken);
        await WaitUntilGoneAsync(urn, client, pods, cancellationToken);
        await DeleteRevisionsAsync(client, cancellationToken);
    }

    /// <summary>The StatefulSet has left these too, and no Secret is deleted while one of them names it.</summary>
    private async Task DeleteRevisionsAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        var revisions = await client.ListAsync("apps/v1", PodRevisions.Kind, inputs.Spec.Selector, cancellationToken);
        foreach (var revision in revisions)
            await client.DeleteAsync("apps/v1", PodRevisions.Kind, null, revision.Name(), null, cancellationToken);
    }

    private async Task RefuseNeededAsync(
        IKubeClient client, List<V1Pod> pods, PodReleases releases, CancellationToken cancellationToken)
    {
        var answers = await Concurrently.SelectAsync(
            pods.Where(pod => !pod.IsTerminating()),
            pod => PodDeleter.ReadAsync(environment, client, pod, cancellationToken));
        var needed = answers.Where(pod => !PodDeletion.IsRemovable(pod, releases.Drained.ContainsKey(pod.Name)));
        if (needed.ToList() is [_, ..] kept)
            throw new DiagnosticException(PodDeletion.RemovalRefusal(kept));
    }

    /// <summary>
    /// The Secrets and the NetworkPolicy of the pods are deleted next. Only its kubelet reports that a pod has ended,
    /// so a pod on a dead node is deleted by force. That starts no second server, because nothing replaces the pod.
    /// </summary>
    private async Task WaitUntilGoneAsync(
        Urn urn, IKubeClient client, List<V1Pod> pods, CancellationToken cancellationToken)
    {
        var gracePeriod = pods.Select(PodDiagnosis.GracePeriod).DefaultIfEmpty().Max();
        var wait = new Wait("the pods to end", gracePeriod + s_reportTimeout, s_pause, environment.Time);
        var deleted = pods.Select(pod => pod.Uid()).ToHashSet();
        List<V1Pod> left = [];
        do
        {
            var before = left.Count;
            left = (await ListAsync(client, cancellationToken)).FindAll(pod => deleted.Contains(pod.Uid()));
            if (left.Count == 0)
                return;
            if (left.Count != before)
                log.Progress(urn, $"waiting for {Amounts.Count(left.Count, "pod")} to end");
        }
        while (await wait.TryPauseAsync(cancellationToken));

        foreach (var pod in left)
        {
            var byForce = new DeleteOptions { Uid = pod.Uid(), GracePeriodSeconds = 0 };
            await client.DeleteAsync("v1", Kinds.Pod, null, pod.Name(), byForce, cancellationToken);
        }

        await log.WarnAsync(
            urn, $"deletes {Amounts.List(left.Select(pod => pod.Name()))} by force after the grace period. A server "
            + "whose node is only cut off runs until that node is back");
    }

    private async Task<List<V1Pod>> ListAsync(IKubeClient client, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync<V1Pod>(inputs.Spec.Selector, cancellationToken);
        return [.. pods.Where(pod => StatefulSetPods.IsPodOf(inputs.Spec.Workload, pod.Name()))];
    }
}
