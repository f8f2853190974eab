using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Restarts the pods of StatefulSets when their template has changed: replicas before their master, in rounds that
/// begin only while all pods are ready. The StatefulSets have the update strategy OnDelete.
/// </summary>
internal sealed class Rollout(string name, RolloutArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<Rollout, RolloutArgs>(name, args, options)
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the resource among the component's children.</param>
    /// <param name="check">The data check of these servers, which knows what the user has consented to.</param>
    /// <param name="sets">The StatefulSets, in the order in which their pods restart.</param>
    /// <param name="declared">The resources of these StatefulSets.</param>
    /// <param name="maxUnavailable">How many of them may restart a pod at the same time.</param>
    internal static Rollout Of(
        ComponentScope scope, string role, DataCheck check, IEnumerable<ServerSet> sets, Resource[] declared,
        int maxUnavailable = 1)
    {
        var args = new RolloutArgs
        {
            Deployment = scope.Name,
            Kubernetes = scope.Kubernetes,
            Pods = Labels.Text(new Dictionary<string, string> { [Labels.Instance] = scope.Name }),
            AllowsLoss = check.AllowsLoss,
        };
        if (maxUnavailable > 1)
            args.MaxUnavailable = maxUnavailable;
        foreach (var set in sets)
            args.Workloads.Add(set.Digest);
        return new Rollout(scope.ChildName(role), args, scope.Guard(declared));
    }
}
