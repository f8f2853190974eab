using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Comes before the workloads of servers. It compares what they hold with the configuration that they would restart
/// with, and refuses a change after which they would lose data or wouldn't start. It also checks the existing data
/// folders that new members would start on, and tells the agents which folders are theirs.
/// </summary>
internal sealed class DataCheck(string name, DataCheckArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<DataCheck, DataCheckArgs>(name, args, options)
{
    /// <summary>Whether the user has accepted that the restarts of this change lose keys.</summary>
    [Output("allowsLoss")]
    public Output<bool> AllowsLoss { get; private set; } = null!;

    /// <param name="role">The role of the resource among the component's children.</param>
    /// <param name="sets">The workloads of servers that share the keys. They have the same settings.</param>
    /// <param name="args">What the servers are declared with. The rest is added.</param>
    /// <param name="dependsOn">What moves keys before the restart, and all that a pod with an agent mounts.</param>
    internal static DataCheck Of(
        string role, IReadOnlyList<ServerSet> sets, DataCheckArgs args, params IEnumerable<Resource> dependsOn)
    {
        var (first, scope) = (sets[0], sets[0].Scope);
        args.Subject = $"{scope.Declared.GetType().Name} \"{scope.Declared.GetResourceName()}\"";
        args.Kubernetes = scope.Kubernetes;
        args.Pods = Labels.Text(first.Selector.Where(label => label.Key != Labels.Shard).ToDictionary());
        (args.Template, args.Persists, args.HasReplicas) = (first.Template, first.Persists, first.HasReplicas);
        args.OnNfs = first.Volumes.Any(volume => volume.Storage is RedisStorage.Nfs);
        foreach (var set in sets)
            args.Workloads.Add(set.Digest);
        args.Members = sets.SelectMany(set => set.Pods).ToArray();
        return new DataCheck(scope.ChildName(role), args, scope.Child([.. dependsOn]));
    }
}
