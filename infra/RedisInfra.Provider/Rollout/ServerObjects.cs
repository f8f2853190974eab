using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>The pods and the workloads of a DataCheck's servers, as they were observed.</summary>
internal sealed record ServerObjects(IReadOnlyList<V1Pod> Pods, IReadOnlyList<JsonObject> Workloads)
{
    public PodRevisions Revisions { get; } = new();

    public static async Task<ServerObjects> ReadAsync(
        IKubeClient client, DataCheckSpec spec, CancellationToken cancellationToken)
    {
        var objects = new ServerObjects(
            await client.ListAsync<V1Pod>(spec.Pods, cancellationToken),
            await client.ListAsync("apps/v1", spec.Kind, spec.Pods, cancellationToken));
        if (spec.Kind == V1StatefulSet.KubeKind)
        {
            var sets = objects.Workloads.Select(workload => workload.As<V1StatefulSet>());
            await objects.Revisions.ReadAsync(client, objects.Pods, sets, cancellationToken);
        }

        return objects;
    }

    /// <summary>What keeps the pod's data; null if its workload doesn't say.</summary>
    public Durability? DurabilityOf(V1Pod pod) =>
        DurabilityAnnotation.Parse(WorkloadOf(pod)?.Metadata().Annotations.Find(DurabilityAnnotation.Key));

    /// <summary>Null if the pod's workload was deleted.</summary>
    public JsonObject? WorkloadOf(V1Pod pod) => Workloads.FirstOrDefault(workload => pod.IsNamedAfter(workload.Name()));
}
