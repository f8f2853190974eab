using Pulumi;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>Declares a topology with the features that add objects.</summary>
internal static class FullDeployment
{
    public static void Declare(string word, string name, Action<ComponentArgs> change)
    {
        var topology = Stacks.Topology.All.Single(known => known.Word == word);
        var args = word == "twemproxy" ? Twemproxy.Variants.Default() : (ComponentArgs)topology.Args();
        if (args is RedisComponentArgs redis)
        {
            redis.Monitoring = new();
            redis.Tls = new();
            redis.Backups = Backups.ArgsTests.Usual();
        }

        if (args is RedisServerArgs server)
        {
            server.Restore = Backups.RestoreTests.Usual();
            server.Storage = new DataStorage.Nfs { Server = "nfs.example", Path = "/data" };
            server.Users = [new() { Name = "app" }];
        }

        if (args is TwemproxyPoolArgs proxies)
            proxies.Pools = [.. proxies.Pools, new() { Name = "b", Port = 20001, Shards = 1, ReplicasPerShard = 1 }];
        change(args);
        topology.Declare(name, args, new ComponentResourceOptions());
    }
}
