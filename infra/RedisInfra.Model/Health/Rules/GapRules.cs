using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Everything that the other rules need could be read from Kubernetes.</summary>
internal static class GapRules
{
    public static IEnumerable<Finding> Find(HealthContext context) =>
        context.Observation.Gaps.Where(gap => !gap.IsNotServed).Select(Describe);

    private static Finding Describe(Gap gap)
    {
        var subject = gap.Name is null ? Kinds.ResourceOf(gap.Kind) : $"{gap.Kind} {gap.Name}";
        if (gap.Permission is not { } permission)
        {
            var text = $"Kubernetes couldn't be asked: {gap.Reason.TrimEnd('.')}.";
            return Finding.About(subject, HealthLevel.Unknown, HealthErrors.ObjectsUnchecked, text);
        }

        // Many users only have permissions in their namespace, and pods show most faults of nodes and volumes.
        var level = Kinds.IsClusterWide(gap.Kind) ? HealthLevel.Ok : HealthLevel.Unknown;
        var need = $"Reading this needs the RBAC permission {permission}.";
        var zones = gap.Kind == Kinds.Node ? " The loss of a zone isn't judged where the zones aren't known." : "";
        return Finding.About(subject, level, KubernetesErrors.MissingPermission, need + zones);
    }
}
