using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Components;

// A master with two replicas and three Sentinels, in a namespace that this program creates.
return await Deployment.RunAsync(() =>
{
    // Deleting the namespace would also delete the PVCs that the component keeps.
    var sessions = new Namespace("sessions", options: new CustomResourceOptions { RetainOnDelete = true });
    var redis = new RedisSentinel("sessions", new RedisSentinelArgs
    {
        Namespace = sessions.Metadata.Apply(metadata => metadata.Name),
        Replicas = 2,
        // The outputs and the binding Secret are for this user, who can't run FLUSHALL or CONFIG.
        Users = [new RedisUserArgs { Name = "app" }],
        DefaultUser = false,
        // The applications are in another namespace.
        Clients = [new RedisClientArgs { Namespace = "default" }],
        Monitoring = new RedisMonitoringArgs(),
        MetricsClients = [new RedisClientArgs { Namespace = "monitoring" }],
    });

    // Clients that don't know Sentinel use the endpoint: it always leads to the master.
    _ = new ConfigMap("sessions-address", new ConfigMapArgs
    {
        Data = { ["REDIS_HOST"] = redis.Endpoint, ["REDIS_BINDING_SECRET"] = redis.BindingSecretName },
    });
    return new Dictionary<string, object?> { ["endpoint"] = redis.Endpoint };
});
