using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;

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

    /// <summary>Whether a pod restarts when an edit by hand to the template of its workload is reverted.</summary>
    /// <param name="pod">A pod that exists.</param>
    /// <param name="declared">The declared pod template.</param>
    /// <param name="digests">The digests of the declared templates, by the names of their workloads.</param>
    /// <param name="workload">The pod's workload.</param>
    /// <returns>Null if nothing is reverted: the template wasn't edited, or a new one is declared.</returns>
    public static bool? RestartsOnRevert(
        V1Pod pod, DeclaredPod declared, IReadOnlyDictionary<string, string> digests, JsonObject workload)
    {
        var applied = workload.Metadata().Annotations.Find(TemplateAnnotation.Key);
        var isDeclaredAsBefore = digests.TryGetValue(workload.Name(), out var digest) && digest == applied;
        if (!isDeclaredAsBefore || !TemplateEdits.IsEdited(declared, workload))
            return null;

        // With any other strategy, Kubernetes may replace the pod with an edited one at any moment.
        var set = StuckPods.SetOf(pod) is null ? null : workload.As<V1StatefulSet>();
        var hasOlderTemplate = set is { Spec.UpdateStrategy.Type: "OnDelete" } && StuckPods.IsOutdated(pod, set);
        if (!hasOlderTemplate)
            return true;

        // The older template is either the declared one, or the result of an earlier edit.
        return TemplateEdits.HasEditedValue(declared, workload, KubeModels.ToJson(pod));
    }
}
