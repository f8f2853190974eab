using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>Turns a Node of the Kubernetes API into the record that all decisions use. Pure.</summary>
public static class NodeModels
{
    /// <summary>The first condition of a Node has the time of the kubelet, whose clock may differ.</summary>
    private static readonly TimeSpan s_firstConditionDelay = TimeSpan.FromSeconds(10);

    public static ObservedNode ToObserved(this V1Node node)
    {
        var conditions = node.Status?.Conditions ?? [];
        var ready = conditions.FirstOrDefault(condition => condition.Type == "Ready");
        var isFirstCondition = ready?.LastTransitionTime - node.CreationTimestamp() < s_firstConditionDelay;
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
            IsStarting = isFirstCondition && ready?.Status == "False",
            IsCordoned = node.Spec?.Unschedulable == true,
            Labels = node.Labels().OrEmpty().ToImmutableDictionary(),
            Taints = [.. taints],
            Allocatable = (node.Status?.Allocatable).OrEmpty()
                .ToImmutableDictionary(amount => amount.Key, amount => amount.Value.ToDecimal()),
        };
    }
}
