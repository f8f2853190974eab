using k8s.Models;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Provider.Rollout;

/// <summary>Predicts which pods an update restarts, both for the check of the data and for the restart order.</summary>
internal static class RestartRule
{
    /// <summary>
    /// Compares with the cluster instead of the Pulumi state, because an interrupted update may have applied a template
    /// that isn't in the state.
    /// </summary>
    /// <param name="pod">A pod that exists.</param>
    /// <param name="declared">The digest of the declared pod template.</param>
    /// <param name="applied">The digest in the annotation of the pod's workload; null if it has none.</param>
    /// <param name="set">The pod's StatefulSet; null if its workload is of another kind.</param>
    public static bool Restarts(V1Pod pod, string declared, string? applied, V1StatefulSet? set)
    {
        if (applied != declared)
            return true;

        // An interrupted update has applied the template, but hasn't restarted every pod.
        return set is not null && StuckPods.IsOutdated(pod, set);
    }
}
