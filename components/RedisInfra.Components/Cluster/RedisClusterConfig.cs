using Pulumi;

namespace RedisInfra.Components;

/// <summary>Creates the redis.conf of a Redis Cluster.</summary>
internal static class RedisClusterConfig
{
    public static VersionedConfig Create(ClusterScope scope) => VersionedConfig.Create(
        scope, "config", scope.Name, Labels.Create(scope.Name, "config"), "redis.conf",
        Output.Tuple(ServerConfig.ValuesOf(scope.Namespace, scope.Args), scope.Args.NodeTimeout.ToOutput())
            .Apply(values => Render(scope.Spec, values.Item2, values.Item1.WithDefaultShare)),
        ServerConfig.Scripts);

    public static string Render(RedisClusterSpec spec, TimeSpan nodeTimeout, ServerConfigValues values)
    {
        var conf = new RedisConf();
        conf.Network();

        conf.Section("Cluster. Without replica migration, a master without slots stays a master until it is removed.");
        conf.Line("cluster-enabled", "yes");
        conf.Line("cluster-config-file", "nodes.conf");
        conf.Line("cluster-port", RedisClusterDefaults.BusPort);
        conf.Line("cluster-node-timeout", (long)nodeTimeout.TotalMilliseconds);
        conf.Line(
            "cluster-preferred-endpoint-type", spec.EndpointType == RedisEndpointType.Hostname ? "hostname" : "ip");
        conf.Line("cluster-allow-replica-migration", "no");

        conf.Section("Replication. Replicas copy without a delay.");
        conf.Line("repl-diskless-sync-delay", "0");

        conf.Memory(values);
        conf.Persistence(spec.Storage, spec.Persistence);

        conf.Section("The time that a stopping master waits for lagging replicas.");
        conf.Line("shutdown-timeout", ServerDefaults.ShutdownSeconds);

        conf.AddModulesAndDirectives(values.RestartDirectives, values.Modules);
        conf.Gate();
        return conf.ToString();
    }
}
