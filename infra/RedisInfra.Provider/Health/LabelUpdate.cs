using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Gives the user's labels to the objects that an update doesn't write: the PVCs of StatefulSets, whose templates can't
/// change, and the provider's objects whose content has stayed the same.
/// </summary>
internal static class LabelUpdate
{
    public static async Task RunAsync(
        ProviderEnvironment environment, Change<SpecInputs<Declaration>> change, CancellationToken cancellationToken)
    {
        var settings = change.Inputs.Kubernetes;
        var keys = settings.Labels.Keys.Union(change.OldInputs?.Kubernetes.Labels.Keys ?? []);
        // In a merge patch, null removes a label.
        var labels = new JsonObject();
        foreach (var key in keys)
            labels[key] = settings.Labels.GetValueOrDefault(key);
        if (labels.Count == 0)
            return;

        var patch = new JsonObject { ["metadata"] = new JsonObject { ["labels"] = labels } };
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        await KubernetesFailures.ExplainAsync(settings.Deployment ?? "", "A label couldn't be set", async () =>
        {
            foreach (var kind in new[] { Kinds.Secret, Kinds.Service, Kinds.Pvc, "ConfigMap" })
                await PatchAsync(kind, DeploymentLabels.Selector(settings));
            await PatchAsync(Kinds.Pvc, PvcSelector(change.Inputs.Spec));
        });

        async Task PatchAsync(string kind, string selector)
        {
            foreach (var found in await client.ListAsync("v1", kind, selector, cancellationToken))
            {
                var current = found["metadata"]?["labels"];
                if (!labels.All(label => JsonNode.DeepEquals(label.Value, current?[label.Key])))
                    await client.PatchAsync("v1", kind, null, found.Name(), patch, null, cancellationToken);
            }
        }
    }

    /// <summary>The PVCs of StatefulSets. In twemproxy, each shard with replicas has its own instance label.</summary>
    private static string PvcSelector(Declaration declaration)
    {
        var instances = declaration.Workloads.Select(workload => workload.Selector![Labels.Instance]).Distinct();
        return Labels.Text(instances, Labels.NodeComponent, Labels.ZookeeperComponent);
    }
}
