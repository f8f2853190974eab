using Pulumi;
using RedisInfra.Components;

// Redis servers on one NFS export, a folder each, behind two proxies. Unlike a TwemproxyPool, these blocks move no keys
// when the number of servers changes.
return await Deployment.RunAsync(() =>
{
    var config = new Config();
    var data = new NfsVolume("sessions-data", new NfsVolumeArgs
    {
        Server = config.Require("nfsServer"),
        Path = config.Require("nfsPath"),
        Size = "2Gi",
    });

    var redis = new RedisStatefulSet("sessions-redis", new RedisStatefulSetArgs
    {
        Shards = config.GetInt32("shards") ?? 4,
        Server = { Storage = data.Storage, Resources = { Cpu = "50m", Memory = "256Mi" } },
    });

    var proxy = new TwemproxyProxyArgs { Replicas = 2, Resources = { Cpu = "50m" } };
    // A release of RedisInfra has a default image, so only a clone needs this setting.
    if (config.Get("proxyImage") is { } image)
        proxy.Image = image;

    var proxies = new TwemproxyDeployment("sessions", new TwemproxyDeploymentArgs
    {
        // The ring is made of the servers' names, so their addresses may change.
        Servers = redis.Servers,
        Password = redis.Password,
        Ring =
        {
            Hash = TwemproxyHash.Fnv1a64,
            Distribution = TwemproxyDistribution.Ketama,
            HashTag = "{}",
            Timeout = TimeSpan.FromMilliseconds(400),
        },
        Proxy = proxy,
    });

    return new Dictionary<string, object?> { ["endpoint"] = proxies.Endpoint, ["secret"] = proxies.BindingSecretName };
});
