using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// Finds the footprints of deployments in a preview. It reads the steps and not the provider's messages, because the
/// provider writes no message for a deployment that is deleted or that doesn't change.
/// </summary>
internal static class PreviewCosts
{
    private const string HealthCheck = $"{PlannedStep.OwnTypePrefix}HealthCheck";

    public static CostReport In(PreviewDocument preview)
    {
        // A replacement has several steps for the same resource.
        var checks = preview.Steps.Where(step => step.Type == HealthCheck).GroupBy(step => step.Urn);
        var withoutNamespace = Removals.NamespaceLossesIn(preview).Select(loss => loss.Deployment).ToHashSet();
        var costs = checks.Select(steps => Read(steps, withoutNamespace.Contains(steps.First().Deployment)));
        return new CostReport(costs.OfType<DeploymentCost>());
    }

    /// <param name="steps">The steps of one HealthCheck.</param>
    private static DeploymentCost? Read(IEnumerable<PlannedStep> steps, bool losesNamespace)
    {
        var oldInputs = steps.Select(step => step.OldInputs).FirstOrDefault(inputs => inputs is not null);
        var newInputs = steps.Select(step => step.NewInputs).FirstOrDefault(inputs => inputs is not null);
        var before = Input<Footprint>(oldInputs, Footprint.InputName);
        var after = Input<Footprint>(newInputs, Footprint.InputName);
        if (before is null && after is null)
            return null;
        if (before is not null && losesNamespace)
            before = before with { DataPvcs = [.. before.DataPvcs.Select(pvcs => pvcs with { IsRetained = false })] };

        // A deletion has no check, which would have found out which of the kept PVCs still exist.
        var kept = Input<KeptPvc[]>(newInputs ?? oldInputs, KeptPvc.InputName) ?? [];
        return new(steps.First().Deployment, new FootprintChange(before, after ?? Footprint.None, kept));

        static T? Input<T>(JsonNode? inputs, string name) where T : class =>
            inputs.At(name) is { } value and not JsonValue ? SpecJson.Read<T>(value) : null;
    }
}
