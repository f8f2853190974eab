using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>A StatefulSet or a Deployment as it was observed before the preview.</summary>
/// <param name="Deployment">The name of its component.</param>
internal sealed record LiveWorkload(string Deployment, ObservedObject Found, IReadOnlyList<ObservedPod> Pods)
{
    /// <summary>Whether somebody has changed a declared field.</summary>
    public bool IsEdited { get; init; }
}

/// <summary>
/// The pods of a workload that an update restarts. Only the command can tell that beforehand, because it sees both the
/// cluster and the steps, whose inputs have passed all transforms. Pure.
/// </summary>
/// <param name="Deployment">The name of the workload's component.</param>
/// <param name="Reasons">The names of what changes in their template.</param>
internal sealed record WorkloadRestart(string Deployment, IReadOnlyList<string> Reasons)
{
    /// <summary>The names of the pods; empty if the workload wasn't observed.</summary>
    public IReadOnlyList<string> Pods { get; private init; } = [];

    /// <summary>The number of pods; 0 if it is secret.</summary>
    public int Count { get; private init; }

    /// <summary>Whether these are the pods of Redis servers.</summary>
    public bool IsOfServers { get; private init; }

    /// <summary>The component label of the pods, such as "node" or "proxy"; null if they have none.</summary>
    public string? Role { get; private init; }

    public static IEnumerable<WorkloadRestart> In(PreviewDocument preview)
    {
        // The provider knows whether Kubernetes can resize the pods, and reports those that have to restart instead.
        var growing = preview.Messages.Where(message => Effect.In(message.Text) is { Kind: EffectKind.Resize })
            .Select(preview.DeploymentOf).ToHashSet();
        var steps = preview.Steps
            .Where(step => step.Type is "kubernetes:apps/v1:StatefulSet" or "kubernetes:apps/v1:Deployment")
            .Where(step => step.NewInputs is not null && SizeIn(step.OldInputs) != 0 && SizeIn(step.NewInputs) != 0)
            .GroupBy(step => step.Urn, (_, ofOne) => ofOne.MaxBy(step => step.OldInputs is not null)!);
        foreach (var step in steps)
        {
            var live = preview.Workloads.FirstOrDefault(
                workload => workload.Deployment == step.Deployment && step.Declares(workload.Found));
            var mayGrow = growing.Contains(step.Deployment);
            var restart = live is null ? FromState(step, mayGrow) : FromCluster(step, live, mayGrow);
            var template = TemplateIn(step.NewInputs);
            var isOfServers = InPlaceRules.BudgetOf(template) is not null;
            var role = PlannedStep.Text(template, "metadata", "labels", "app.kubernetes.io/component");
            if (restart.Reasons.Count > 0)
                yield return restart with { IsOfServers = isOfServers, Role = role };
        }
    }

    /// <summary>Without an answer of the cluster, all pods are assumed to be as the state says.</summary>
    private static WorkloadRestart FromState(PlannedStep step, bool mayGrow)
    {
        var old = TemplateIn(step.OldInputs ?? step.NewInputs);
        var reasons = ReasonsFor(step, current: old, live: old, mayGrow);
        return new(step.Deployment, reasons) { Count = SizeIn(step.OldInputs) ?? 0 };
    }

    private static WorkloadRestart FromCluster(PlannedStep step, LiveWorkload live, bool mayGrow)
    {
        // The Rollout doesn't spread an edit that the update leaves in place.
        if (step.Op == "same" && live.IsEdited)
            return new(step.Deployment, []);

        var found = live.Found;
        var remaining = step switch
        {
            { Replaces: true } => AddedFields.AfterReplacement(step.NewInputs, found),
            { Op: "update" } => AddedFields.AfterUpdate(step.NewInputs, found),
            _ => found.Content,
        };
        var restarts = live.Pods.Where(pod => !IsRemoved(pod, step))
            .Select(pod => (pod.Name, Reasons: ReasonsFor(step, TemplateOf(pod), TemplateIn(remaining), mayGrow)))
            .Where(pod => pod.Reasons.Count > 0).ToList();
        return new(step.Deployment, [.. restarts.SelectMany(pod => pod.Reasons)])
        {
            Pods = [.. restarts.Select(pod => pod.Name)],
            Count = restarts.Count,
        };

        JsonNode? TemplateOf(ObservedPod pod) => pod.IsOutdated ? pod.Template : TemplateIn(found.Content);
    }

    private static IReadOnlyList<string> ReasonsFor(PlannedStep step, JsonNode? current, JsonNode? live, bool mayGrow)
    {
        var update = new TemplateUpdate(TemplateIn(step.OldInputs ?? step.NewInputs), TemplateIn(step.NewInputs));
        var changesSecret = JsonNode.DeepEquals(update.Old, update.New)
            && step.ChangedPaths.Any(path => path.StartsWith("spec.template", StringComparison.Ordinal));
        if (changesSecret)
            return ["a hidden value"];

        var change = step.Kind == Kinds.StatefulSet ? update.ChangeOf(current, live) : TemplateChange.Restart;
        var isInPlace = change == TemplateChange.Metadata || (change == TemplateChange.Growth && mayGrow);
        return isInPlace ? [] : update.RestartReasons(step.Kind, current, live);
    }

    /// <summary>A StatefulSet that shrinks removes the pods with the highest ordinals.</summary>
    private static bool IsRemoved(ObservedPod pod, PlannedStep step) => step.Kind == Kinds.StatefulSet
        && int.TryParse(pod.Name.Split('-')[^1], out var ordinal) && ordinal >= SizeIn(step.NewInputs);

    private static JsonNode? TemplateIn(JsonNode? workload) => workload.At("spec", "template");

    /// <summary>Null if the number of pods is secret or unknown.</summary>
    private static int? SizeIn(JsonNode? workload) =>
        int.TryParse($"{workload.At("spec", "replicas")}", out var size) ? size : null;
}
