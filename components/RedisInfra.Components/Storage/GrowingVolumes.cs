using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the resource that enlarges the claims of a workload, for all components.</summary>
internal static class GrowingVolumes
{
    /// <summary>Adds a <see cref="VolumeExpansion"/> that runs before the StatefulSet is updated.</summary>
    /// <param name="options">The options of the StatefulSet, with all its other dependencies. They are done first, so
    /// that the StatefulSet is missing only for a moment.</param>
    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the StatefulSet among the component's children.</param>
    /// <param name="workload">The name of the StatefulSet.</param>
    /// <param name="pods">The names of its pods.</param>
    /// <param name="drain">The resource that removes members before their pods are deleted; null if there is
    /// none.</param>
    /// <param name="templates">The storage for each claim template. Storage without claims is ignored.</param>
    public static void GrowBefore(
        this CustomResourceOptions options, ComponentScope scope, string role, string workload,
        IEnumerable<string> pods, Resource? drain,
        params IEnumerable<(string Name, RedisStorage Storage)> templates)
    {
        var claims = templates.Where(template => template.Storage is RedisStorage.Claims)
            .Select(template => Claim(template.Name, (RedisStorage.Claims)template.Storage)).ToList();
        if (claims.Count == 0)
            return;
        var args = new VolumeExpansionArgs
        {
            Workload = workload,
            Kubernetes = scope.Kubernetes,
            Pods = pods.ToArray(),
            Claims = claims,
        };
        var own = new CustomResourceOptions { Parent = scope.Parent, Protect = false };
        own.DependsOn.AddRange(options.DependsOn);
        if (drain is not null)
            own.DependsOn.Add(drain);
        options.DependsOn.Add(new VolumeExpansion(scope.ChildName($"{role}-volumes"), args, own));
    }

    private static VolumeExpansionClaimArgs Claim(string name, RedisStorage.Claims claims)
    {
        var claim = new VolumeExpansionClaimArgs { Name = name, Size = Inputs.Text(claims.Size)! };
        if (claims.StorageClass is not null)
            claim.StorageClass = claims.StorageClass;
        return claim;
    }
}
