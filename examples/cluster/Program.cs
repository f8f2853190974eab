using Pulumi;
using RedisInfra.Components;

// A Redis Cluster whose size depends on the stack: compare Pulumi.dev.yaml with Pulumi.prod.yaml.
return await Deployment.RunAsync(() =>
{
    var config = new Config();
    var orders = new RedisCluster("orders", new RedisClusterArgs
    {
        Shards = config.RequireInt32("shards"),
        ReplicasPerShard = config.RequireInt32("replicasPerShard"),
        Server =
        {
            Storage = new RedisStorage.Claims { Size = config.Require("storage") },
            Resources = new RedisResourcesArgs { Memory = config.Require("memory") },
        },
        // The outputs and the binding Secret are for this user, who can't run FLUSHALL or CONFIG.
        Users = [new RedisUserArgs { Name = "app" }],
        DefaultUser = false,
    });
    return new Dictionary<string, object?>
    {
        ["endpoint"] = orders.Endpoint,
        ["connectionString"] = orders.ConnectionString,
    };
});
