using Pulumi;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Components;

/// <summary>
/// Declares the resources that manage the voting servers: the drain before the pods, and the topology after them.
/// </summary>
internal static class ZookeeperActions
{
    public static Drain DeclareDrain(ZookeeperScope scope, RedisAuth auth) =>
        new(scope.ChildName("drain"), Args(scope, auth), scope.ProtectedChild());

    public static Topology DeclareTopology(
        ZookeeperScope scope, RedisAuth auth, ServerSet set, params Resource[] dependsOn)
    {
        var args = Args(scope, auth);
        args.Workloads = ServerSet.Digests([set]);
        return new Topology(scope.ChildName("topology"), args, scope.Child(dependsOn));
    }

    private static TopologyArgs Args(ZookeeperScope scope, RedisAuth auth)
    {
        var servers = scope.Pods.Select(
            (pod, ordinal) => new ZookeeperServer(ordinal + 1, $"{pod}.{scope.NodesName}"));
        var args = TopologyArgs.Create(Output.Create(new EnsembleSpec(scope.Name, [.. servers])), scope);
        args.Password = auth.Password;
        args.Kubernetes = VolumeBuilder.Access(
            scope, scope.LabelsOf(Labels.ZookeeperComponent), scope.Args.Storage, scope.Args.LogStorage);
        return args;
    }
}
