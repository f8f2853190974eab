using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>Turns a Node of the Kubernetes API into the record that all decisions use. Pure.</summary>
public static class NodeModels
{
    public static ObservedNode ToObserved(this V1Node node)
    {
        var conditions = node.Status?.Conditions ?? [];
        var ready = conditions.FirstOrDefault(condition => condition.Type == "Ready");
        var pressures = conditions.Where(condition => condition.Status == "True").Select(condition => condition.Type)
            .Where(type => type is "MemoryPressure" or "DiskPressure" or "PIDPressure");
        var taints = (node.Spec?.Taints ?? [])
            .Where(taint => taint.Effect != "PreferNoSchedule")
            .Select(taint => new NodeTaint(taint.Key ?? "", taint.Value ?? "", taint.Effect ?? ""));
        return new ObservedNode(node.Name(), IsReady: ready?.Status == "True")
        {
            Zone = node.GetLabel(Place.ZoneLabel),
            Since = ready?.LastTransitionTime,
            Pressures = [.. pressures],
            IsCordoned = node.Spec?.Unschedulable == true,
            Labels = node.Labels().OrEmpty().ToImmutableDictionary(),
            Taints = [.. taints],
            Allocatable = (node.Status?.Allocatable).OrEmpty()
                .ToImmutableDictionary(amount => amount.Key, amount => amount.Value.ToDecimal()),
        };
    }
}
