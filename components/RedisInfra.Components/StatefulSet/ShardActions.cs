using Pulumi;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Components;

/// <summary>Declares the resources that manage the shards of a pool, with or without proxies.</summary>
internal static class ShardActions
{
    public static Drain DeclareDrain(RedisScope scope, ShardLayout layout, PoolSpec spec) => new(
        scope.ChildName($"{layout.RolePrefix}drain"), Args(scope, layout, spec),
        scope.ProtectedChild(scope.Credentials.Secret));

    /// <summary>The topology is protected with the component, because a pool can be removed while that stays.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="layout">The shards.</param>
    /// <param name="spec">The same record as the drain's.</param>
    /// <param name="drain">The drain.</param>
    /// <param name="shards">The resources after which the shards are ready.</param>
    /// <param name="set">The StatefulSet of shards without replicas; otherwise null.</param>
    public static Topology DeclareTopology(
        RedisScope scope, ShardLayout layout, PoolSpec spec, Drain drain, Resource[] shards, ServerSet? set = null)
    {
        var args = Args(scope, layout, spec);
        args.ChangeId = drain.LastChangeId;
        if (set is not null)
            args.Workloads = ServerSet.Digests([set]);
        return new Topology(scope.ChildName($"{layout.RolePrefix}topology"), args, scope.ProtectedChild(shards));
    }

    private static TopologyArgs Args(RedisScope scope, ShardLayout layout, PoolSpec spec)
    {
        var server = layout.Server;
        // Shards with replicas manage their own PVCs.
        var args = scope.TopologyArgsFor(Output.Create(spec), server.HasReplicas ? null : layout.Data, layout.Group);
        args.MaxMemory = ServerConfig.ValuesOf(scope.Namespace, server).Apply(config => (double)config.Budget.Data);
        args.AllowDataLoss = Inputs.Optional(server.Args.AllowedLosses);
        return args;
    }
}
