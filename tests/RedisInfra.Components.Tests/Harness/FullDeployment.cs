using Pulumi;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>Declares a topology with the features that add objects.</summary>
internal static class FullDeployment
{
    public static void Declare(string word, string name, Action<RedisInfraArgs> change)
    {
        var topology = Stacks.StackTopology.All.Single(known => known.Word == word);
        var args = word == "twemproxy" ? Twemproxy.Variants.Default() : (RedisInfraArgs)topology.Args();
        if (args is RedisTopologyArgs redis)
        {
            redis.Monitoring = new();
            redis.Tls = new();
            redis.Backups = Backups.ArgsTests.Usual();
        }

        if (args is RedisServerTopologyArgs server)
        {
            server.Server.Restore = Backups.RestoreTests.Usual();
            server.Server.Storage = new RedisStorage.Nfs { Server = "nfs.example", Path = "/data" };
            server.Users = [new() { Name = "app" }];
        }

        if (args is TwemproxyPoolArgs proxies)
            proxies.Pools = [.. proxies.Pools, new() { Name = "b", Port = 20001, Shards = 1, ReplicasPerShard = 1 }];
        change(args);
        topology.Declare(name, args, new ComponentResourceOptions());
    }
}
