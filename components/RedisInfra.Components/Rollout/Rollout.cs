using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Restarts the pods of StatefulSets when their template has changed: one after another, replicas before their master,
/// and only while all others are ready. The StatefulSets have the update strategy OnDelete.
/// </summary>
internal sealed class Rollout(string name, RolloutArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<Rollout, RolloutArgs>(name, args, options)
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the resource among the component's children.</param>
    /// <param name="sets">The StatefulSets, in the order in which their pods restart.</param>
    /// <param name="declared">The resources of these StatefulSets.</param>
    internal static Rollout Of(
        ComponentScope scope, string role, IEnumerable<ServerSet> sets, params IEnumerable<Resource> declared)
    {
        var args = new RolloutArgs
        {
            Deployment = scope.Name,
            Kubernetes = scope.Kubernetes,
            Pods = $"{Labels.Instance}={scope.Name}",
        };
        foreach (var set in sets)
            args.Workloads.Add(set.Digest);
        return new Rollout(scope.ChildName(role), args, scope.Child([.. declared]));
    }
}
