using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// Applies the <see cref="OwnerRules"/> to the steps of a preview. The Preflight can only compare what it has recorded,
/// so it misses a state that was edited or has no such record, and an NfsVolume has no Preflight.
/// </summary>
internal static class MovedObjects
{
    private const string PodFiles = $"{PlannedStep.OwnTypePrefix}{nameof(Components.PodFiles)}";

    /// <summary>A refusal for each deployment that deletes what it also creates.</summary>
    public static IEnumerable<Diagnostic> In(PreviewDocument preview) => preview.Steps
        .Where(step => step.IsOfDeployment)
        .GroupBy(step => (step.Component, step.Deployment))
        .Select(steps => OwnerRules.Check(
            steps.Key.Deployment,
            before: OwnersAmong(steps.Where(step => step is { Op: "delete", IsRetained: false })),
            after: OwnersAmong(steps.Where(step => step.Op == "create"))))
        .OfType<Diagnostic>();

    private static Dictionary<string, Owner> OwnersAmong(IEnumerable<PlannedStep> steps) =>
        steps.DistinctBy(ObjectOf).ToDictionary(ObjectOf, step => new Owner(step.Urn));

    /// <summary>The step's Kubernetes object, or else its resource without the parents.</summary>
    private static string ObjectOf(PlannedStep step)
    {
        var inputs = step.NewInputs ?? step.OldInputs;
        if (step.IsKubernetesObject && PlannedStep.Text(inputs, "metadata", "name") is { } name)
            return $"{step.Kind} {name}";
        if (step.Type == PodFiles && PlannedStep.Text(inputs, SpecJson.InputName, "name") is { } secret)
            return $"{Kinds.Secret} {secret}";
        return PlannedStep.TitleOf(step.Urn);
    }
}
