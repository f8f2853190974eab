using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The input in which the check of a Preflight records the StatefulSets that the deployment had earlier. The Drain of a
/// removed pool or shard is gone, so only this record leads to the PVCs that it has kept.
/// </summary>
internal static class FormerSets
{
    private const string Name = "formerSets";

    /// <summary>The new inputs with the names, if there are any.</summary>
    public static PropertyBag Add(PropertyBag oldInputs, PropertyBag newInputs)
    {
        var names = (oldInputs.Read<string[]>(Name) ?? []).Union(DeploymentNeeds.From(oldInputs).Sizes.Keys)
            .Except(DeploymentNeeds.From(newInputs).Sizes.Keys).Order(StringComparer.Ordinal).ToList();
        return names.Count == 0 ? newInputs.Remove(Name) : newInputs.SetItem(Name, PropertyValues.Texts(names));
    }

    /// <summary>Names the PVCs of these StatefulSets that still exist.</summary>
    public static async Task ReportPvcsAsync(
        ProviderEnvironment environment, EngineLog log, Urn urn, PropertyBag inputs,
        CancellationToken cancellationToken)
    {
        if (inputs.Read<string[]>(Name) is not { } sets || KubernetesSettings.In(inputs) is not { } settings)
            return;

        var prefixes = sets.Select(set => $"data-{set}").ToHashSet();
        await environment.TryAsync(
            Timeouts.Read,
            async deadline =>
            {
                var client = await environment.OpenKubernetes(settings, deadline);
                var pvcs = await client.ListAsync<V1PersistentVolumeClaim>(
                    CommonLabels.OwnSelector, deadline);
                var kept = pvcs.Where(pvc => !pvc.IsTerminating()).Select(pvc => pvc.Name())
                    .Where(name => prefixes.Contains(name[..Math.Max(0, name.LastIndexOf('-'))])).ToList();
                if (kept.Count == 0)
                    return;
                await log.InfoAsync(
                    urn,
                    $"keeps {Amounts.Count(kept.Count, "PVC")} of pools or shards that were removed earlier: "
                    + $"{NameRanges.List(kept)}. {DestructiveAdvice.DeleteKeptData()}");
            },
            why => log.WarnAsync(urn, $"the PVCs of {NameRanges.List(sets)} can't be listed: {why.Text}"),
            cancellationToken);
    }
}
