using Pulumi;

namespace RedisInfra.Components;

/// <summary>Creates the redis.conf of a Redis Cluster.</summary>
internal static class RedisClusterConfig
{
    public static VersionedConfig Create(ClusterScope scope) => VersionedConfig.Create(
        scope, scope.Name, scope.Selector, "redis.conf",
        Output.Tuple(ServerConfig.ValuesOf(scope.Namespace, scope.Args), scope.Args.NodeTimeout.ToOutput())
            .Apply(values => Render(scope.Args, values.Item2, values.Item1.WithDefaultShare)),
        ServerConfig.Scripts);

    public static string Render(RedisClusterArgs args, TimeSpan nodeTimeout, ServerConfigValues values) =>
        ServerConfig.Render(args.Storage, args.Persistence, values, conf => AddCluster(conf, args, nodeTimeout));

    private static void AddCluster(RedisConf conf, RedisClusterArgs args, TimeSpan nodeTimeout)
    {
        conf.Section("Cluster. Without replica migration, a master without slots stays a master until it is removed.");
        conf.Line("cluster-enabled", "yes");
        conf.Line("cluster-config-file", "nodes.conf");
        conf.Line("cluster-port", RedisClusterDefaults.BusPort);
        conf.Line("cluster-node-timeout", (long)nodeTimeout.TotalMilliseconds);
        conf.Line(
            "cluster-preferred-endpoint-type", args.EndpointType == RedisEndpointType.Hostname ? "hostname" : "ip");
        conf.Line("cluster-allow-replica-migration", "no");

        conf.Section("Replication. Replicas copy without a delay.");
        conf.Line("repl-diskless-sync-delay", "0");
    }
}
