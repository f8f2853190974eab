namespace RedisInfra.Components;

/// <summary>Creates the redis.conf of a Redis Cluster.</summary>
internal static class RedisClusterConfig
{
    public static VersionedConfig Create(ClusterScope scope) =>
        ServerConfig.Declare(scope, scope.Args, conf => AddCluster(conf, scope.Args));

    public static void AddCluster(RedisConf conf, RedisClusterArgs args)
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
