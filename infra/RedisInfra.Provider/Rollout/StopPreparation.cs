using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Stopping;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Reads what <see cref="StopRisks"/> needs for the DataCheck of a deployment that stops or starts. It looks at the
/// pods that exist, so it also guards the rest of an interrupted stop, and pods that somebody has started by hand.
/// </summary>
internal sealed class StopPreparation(ProviderEnvironment environment, DeclaredChange inputs, IKubeClient client)
{
    /// <summary>The files of an NFS export outlive its PVC, which Pulumi creates again.</summary>
    private IEnumerable<string> PvcNames => inputs.Spec.Volumes.Where(volume => !volume.IsOnNfs && !volume.IsEphemeral)
        .SelectMany(volume => inputs.Spec.Members.Select(volume.PvcNameOf));

    /// <summary>Gives each existing PVC the annotation of a <see cref="StoppedPvc"/>.</summary>
    public async Task AnnotatePvcsAsync(CancellationToken cancellationToken)
    {
        if (!PvcNames.Any())
            return;

        var existing = await client.ListAsync("v1", Kinds.Pvc, null, cancellationToken);
        await Concurrently.ForEachAsync(PvcNames.Intersect(existing.Select(pvc => pvc.Name())), name =>
        {
            var patch = MergePatch.Annotations(new JsonObject { [StoppedPvc.Annotation] = "true" });
            return client.PatchAsync(
                "v1", Kinds.Pvc, inputs.Kubernetes.Namespace, name, patch, null, cancellationToken);
        });
    }

    public async Task<IReadOnlyList<Risk>> FindRisksAsync(ServerObjects objects, CancellationToken cancellationToken) =>
        inputs.Phase switch
        {
            StopPhase.Stopped => await ReviewStopAsync(objects, cancellationToken),
            StopPhase.Starting => await ReviewStartAsync(cancellationToken),
            _ => [],
        };

    private async Task<IReadOnlyList<Risk>> ReviewStopAsync(ServerObjects objects, CancellationToken cancellationToken)
    {
        var stopping = objects.Pods.Where(pod => !pod.IsTerminating() && !pod.HasEnded()).ToList();
        var servers = await Concurrently.SelectAsync(stopping, ReadAsync);
        List<Risk> risks =
        [
            .. StopRisks.Find(inputs.Subject, inputs.Servers.IsOnVolume, servers),
            .. await VolumeFaults.FindRisksAsync(client, inputs.Subject, stopping, cancellationToken),
        ];
        if (inputs.Spec.Kind != V1StatefulSet.KubeKind)
            return risks;

        var sets = objects.Workloads.Select(workload => workload.As<V1StatefulSet>());
        var deleting = sets.Where(set => set.Spec?.PersistentVolumeClaimRetentionPolicy?.WhenScaled == "Delete");
        if (deleting.Select(set => set.Name()).ToList() is [_, ..] names)
            risks.Add(StopRisks.OfDeletingSets(names));
        return risks;

        async Task<PodData> ReadAsync(V1Pod pod)
        {
            var data = await PodDeleter.ReadAsync(environment, client, pod, cancellationToken);
            var workload = objects.WorkloadOf(pod);
            // The storage can't change together with a stop, so the declared template is also the last one.
            var leavesFilesBehind = TemplateEdits.MovesFiles(pod, inputs.Pod, last: inputs.Pod, workload);
            return leavesFilesBehind ? data.WithFilesLeftBehind() : data;
        }
    }

    private async Task<IReadOnlyList<Risk>> ReviewStartAsync(CancellationToken cancellationToken)
    {
        if (!inputs.Servers.IsOnVolume)
            return [];

        var pvcs = await client.ListAsync("v1", Kinds.Pvc, null, cancellationToken);
        var lost = PvcNames.Except(pvcs.Where(StoppedPvc.IsIntact).Select(pvc => pvc.Name())).ToList();
        return lost.Count == 0 ? [] : [StopRisks.OfLostPvcs(lost)];
    }
}
