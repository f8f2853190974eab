namespace RedisInfra.Components;

/// <summary>Creates the redis.conf of a Redis Cluster.</summary>
internal static class RedisClusterConfig
{
    public static VersionedConfig Create(ClusterScope scope) => VersionedConfig.Create(
        scope, scope.Name, scope.Selector, "redis.conf",
        ServerConfig.ValuesOf(scope.Namespace, scope.Args).Apply(values => Render(scope.Args, values.WithDefaultShare)),
        ServerConfig.Scripts);

    public static string Render(RedisClusterArgs args, ServerConfigValues values) =>
        ServerConfig.Render(args.Server.Storage, args.Server.Persistence, values, conf => AddCluster(conf, args));

    private static void AddCluster(RedisConf conf, RedisClusterArgs args)
    {
        conf.Section("Cluster. Without replica migration, a master without slots stays a master until it is removed.");
        conf.Line("cluster-enabled", "yes");
        conf.Line("cluster-config-file", "nodes.conf");
        conf.Line("cluster-port", RedisClusterDefaults.BusPort);
        conf.Line("cluster-node-timeout", (long)args.NodeTimeout.TotalMilliseconds);
        conf.Line(
            "cluster-preferred-endpoint-type", args.EndpointType == RedisEndpointType.Hostname ? "hostname" : "ip");
        conf.Line("cluster-allow-replica-migration", "no");

        conf.Section("Replication. Replicas copy without a delay.");
        conf.Line("repl-diskless-sync-delay", "0");
    }
}
