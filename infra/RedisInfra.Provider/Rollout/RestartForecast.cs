using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Rollout;

/// <summary>What the declaration alone tells about the restart of a pod.</summary>
internal enum Forecast
{
    /// <summary>Nothing that is declared restarts the pod.</summary>
    Stays,

    /// <summary>The pod has what is declared, but its StatefulSet may end up with another template.</summary>
    Undecided,

    /// <summary>The pod only lacks memory or CPU, and gets it in place.</summary>
    Grows,

    /// <summary>The pod lacks what is declared.</summary>
    Restarts,
}

/// <summary>
/// Foresees the answer of <see cref="RestartRules"/> before the workloads are updated. The provider sees neither what
/// transforms make of a template, nor whether an update removes kubectl's additions, so some pods stay undecided. Pure.
/// </summary>
/// <param name="Digests">The digests of the declared templates, by the names of their workloads.</param>
/// <param name="Declared">The declared template; null if it isn't known.</param>
/// <param name="Last">The template of the last update; null if it isn't known.</param>
internal sealed record RestartForecast(
    IReadOnlyDictionary<string, string> Digests, DeclaredPod? Declared, DeclaredPod? Last, PodRevisions Revisions)
{
    /// <summary>Null to foresee what would happen if each pod could grow in place.</summary>
    public ResizeSupport? Support { get; init; }

    /// <summary>
    /// Compares with the cluster instead of the Pulumi state, because an interrupted update may have applied a template
    /// that isn't in the state.
    /// </summary>
    public Forecast For(V1Pod pod, JsonObject workload)
    {
        if (RestartsOnRevert(pod, workload) is { } restarts)
            return restarts ? Forecast.Restarts : Forecast.Stays;

        var isOutdated = IsOutdated(pod, workload);
        var digest = isOutdated ? Revisions.DigestOf(pod) : DigestOn(workload);
        var template = isOutdated ? Revisions.TemplateOf(pod) : workload["spec"]?["template"];
        var change = ChangeOf(digest, template, workload);
        if (change == TemplateChange.Metadata)
            return isOutdated ? Forecast.Undecided : Forecast.Stays;
        if (change == TemplateChange.Growth && Support?.ObstacleFor(pod) is null)
            return Forecast.Grows;
        return IsOnDelete(workload) && HasWhatIsNew(template) ? Forecast.Undecided : Forecast.Restarts;
    }

    /// <summary>
    /// A pod that has outlived its StatefulSet is adopted, and its revision says what was declared for it.
    /// </summary>
    public Forecast ForOrphan(V1Pod pod)
    {
        var hasDeclaredTemplate = Digests.Any(set => pod.IsNamedAfter(set.Key) && set.Value == Revisions.DigestOf(pod));
        return hasDeclaredTemplate ? Forecast.Undecided : Forecast.Restarts;
    }

    /// <summary>Whether a pod restarts when an edit by hand to the template of its workload is reverted.</summary>
    /// <returns>Null if nothing is known to be reverted.</returns>
    public bool? RestartsOnRevert(V1Pod pod, JsonObject workload)
    {
        if (Declared is null || !LooksEdited(workload))
            return null;

        // With any other strategy, Kubernetes may replace the pod with an edited one at any moment.
        if (!IsOnDelete(workload))
            return true;

        // A field that is only missing may have been removed by a transform, and then nothing brings it back.
        if (!TemplateEdits.HasEditor(workload) && !DataLocation.Differs(Declared.TypedSpec, pod))
            return null;

        // An older template is either the declared one, or the result of an earlier edit.
        return !IsOutdated(pod, workload) || TemplateEdits.HasEditedValue(Declared, workload, KubeModels.ToJson(pod));
    }

    /// <summary>Whether the declared template was applied to the workload, which lacks a part of it now.</summary>
    public bool LooksEdited(JsonObject workload) => Declared is not null
        && DigestOn(workload) == Digests.GetValueOrDefault(workload.Name())
        && TemplateEdits.IsEdited(Declared, workload);

    /// <param name="digest">The digest of the template that was declared for a pod.</param>
    /// <param name="template">What has become of that template.</param>
    private TemplateChange ChangeOf(string? digest, JsonNode? template, JsonObject workload)
    {
        var declared = Digests.GetValueOrDefault(workload.Name());
        if (digest == declared)
            return TemplateChange.Metadata;
        if (template is null || !IsOnDelete(workload) || !TemplateAnnotation.HaveSameFixedPart(digest, declared))
            return TemplateChange.Restart;

        // For other pods, the resources belong to the fixed part.
        if (InPlaceRules.BudgetOf(template) is null)
            return TemplateChange.Metadata;
        return Declared is null ? TemplateChange.Restart : InPlaceRules.OfResources(template, Declared.ToTemplate());
    }

    /// <summary>Whether the change only declares what kubectl or a transform has already given the pod.</summary>
    private bool HasWhatIsNew(JsonNode? template)
    {
        var update = new TemplateUpdate(Last?.ToTemplate(), Declared?.ToTemplate());
        var isKnownChange = update is { Old: not null, New: not null } && !JsonNode.DeepEquals(update.Old, update.New);
        return isKnownChange && update.RestartReasons(Kinds.StatefulSet, template, template).Count == 0;
    }

    private bool IsOutdated(V1Pod pod, JsonObject workload) =>
        StuckPods.SetOf(pod) is not null && RestartRules.IsOutdated(pod, workload.As<V1StatefulSet>(), Revisions);

    private static bool IsOnDelete(JsonObject workload) =>
        (string?)workload["spec"]?["updateStrategy"]?["type"] == "OnDelete";

    private static string? DigestOn(JsonObject workload) =>
        workload.Metadata().Annotations.Find(TemplateAnnotation.Key);
}
