using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>Reads the objects of a namespace that may have <see cref="LabelConflicts"/> with a deployment.</summary>
internal static class ForeignObjects
{
    private static readonly string[] s_workloadKinds = ["StatefulSet", "Deployment"];

    /// <summary>The reasons to refuse the deployment.</summary>
    /// <param name="environment">Opens the Kubernetes cluster.</param>
    /// <param name="old">The inputs in the state; null for a new deployment.</param>
    /// <param name="declared">The new inputs.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="KubeException">Pods or Services can't be listed.</exception>
    public static async Task<IReadOnlyList<Diagnostic>> FindAsync(
        ProviderEnvironment environment, DeploymentNeeds? old, DeploymentNeeds declared,
        CancellationToken cancellationToken)
    {
        if (declared is not { Kubernetes: { Namespace.Length: > 0 } settings, Selectors.IsEmpty: false })
            return [];

        await using var objects = await environment.OpenObjects(settings, cancellationToken);
        var found = new List<JsonObject>();
        // While the labels stay the same, only pods that have appeared since can do new harm.
        if (old?.Kubernetes?.Namespace != settings.Namespace || !declared.HasSameLabelsAs(old!))
        {
            foreach (var kind in s_workloadKinds)
                found.AddRange(await ListWorkloadsAsync(objects, kind, cancellationToken));
            found.AddRange(await objects.ListAsync("v1", "Service", null, cancellationToken));
        }

        found.AddRange(await objects.ListAsync("v1", "Pod", declared.Pods, cancellationToken));
        var conflicts = new LabelConflicts([.. declared.Selectors], declared.PodLabels);
        return [.. conflicts.Find(declared.Subject, found)];
    }

    /// <summary>Not every topology needs the permission for both kinds. Their pods are checked in any case.</summary>
    private static async Task<IReadOnlyList<JsonObject>> ListWorkloadsAsync(
        IKubernetesObjects objects, string kind, CancellationToken cancellationToken)
    {
        try
        {
            return await objects.ListAsync("apps/v1", kind, null, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return [];
        }
    }
}
