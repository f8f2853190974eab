using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes;

namespace RedisInfra.Cli.Previews;

/// <summary>Finds where the deployments of a preview are. Each can have its own context and namespace.</summary>
internal static class PreviewLocations
{
    private const string Preflight = $"{PlannedStep.OwnTypePrefix}Preflight";
    private const string HiddenContext = "(hidden in a secret kubeconfig)";

    /// <summary>What Pulumi prints in place of a secret, and of a value that only the update computes.</summary>
    private const string Secret = "[secret]", Computed = PlannedStep.Computed;

    /// <param name="secretKubeconfig">The kubeconfig that the preview hides; null if it isn't known.</param>
    public static IEnumerable<PodLocation> In(PreviewDocument preview, string? secretKubeconfig) => preview.Steps
        .Where(step => step.Type == Preflight)
        .Select(step => Read((step.NewInputs ?? step.OldInputs).At("kubernetes"), secretKubeconfig));

    private static PodLocation Read(JsonNode? kubernetes, string? secretKubeconfig)
    {
        if (PodLocation.Read(kubernetes as JsonObject) is not var (@namespace, context, kubeconfig))
            return new(Target.Unknown, Target.Unknown, Kubeconfig: null);

        if (kubeconfig == Secret && secretKubeconfig is null)
            context ??= HiddenContext;

        return new(
            @namespace == Computed ? Target.Unknown : @namespace,
            context == Computed ? Target.Unknown : context,
            kubeconfig == Secret ? secretKubeconfig ?? Secret : kubeconfig);
    }
}
