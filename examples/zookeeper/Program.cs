using Pulumi;
using RedisInfra.Components;

// Five ZooKeeper servers, each on another node.
return await Deployment.RunAsync(() =>
{
    var locks = new ZookeeperEnsemble("locks", new ZookeeperEnsembleArgs
    {
        Servers = 5,
        Placement = { Spread = RedisSpread.Required },
        Storage = new RedisStorage.Claims { Size = "10Gi" },
    });
    return new Dictionary<string, object?> { ["connectionString"] = locks.ConnectionString };
});
