using RedisInfra.Cli.Takeover;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Info;

namespace RedisInfra.Cli.Tests.Takeover;

public class ProposalTests
{
    private static readonly Proposal s_proposal = new(
        new("shop") { Service = "shop-redis" },
        new([Server("master"), Server("slave"), Server("") with { Watches = "mymaster" }], []), new())
    {
        Services = ["shop-redis"],
        Secret = ("shop-redis", "redis-password"),
        PasswordLength = 10,
    };

    [Fact]
    public void StackFile_OfASentinelSet_KeepsItsNamesAndItsPassword() => Assert.EndsWith(
        """
            orders:
              topology: sentinel
              namespace: "shop"
              masterName: "mymaster"
              replicasPerShard: 1
              resources: { memory: 512Mi }
              storage: { claims: { size: 8Gi } }
              maxMemoryPolicy: "allkeys-lru"
              passwordSecret: { name: shop-redis, key: redis-password }
              allowWeakPasswords: true
              aliases: ["shop-redis"]
              takeOver:
                service: "shop-redis"
                rehearse: true

        """,
        s_proposal.StackFile("orders"));

    [Fact]
    public void CSharp_OfASentinelSet_SaysTheSame() => Assert.EndsWith(
        """
        var redis = new RedisSentinel("orders", new RedisSentinelArgs
        {
            Namespace = "shop",
            MasterName = "mymaster",
            ReplicasPerShard = 1,
            Resources = new() { Memory = Quantity.Mebibytes(512) },
            Storage = new RedisStorage.Claims { Size = Quantity.Gibibytes(8) },
            MaxMemoryPolicy = "allkeys-lru",
            Password = new Config().RequireSecret("redisPassword"),
            AllowWeakPasswords = true,
            Aliases = ["shop-redis"],
            TakeOver = new()
            {
                Service = "shop-redis",
                Rehearse = true,
            },
        });

        """,
        s_proposal.CSharp("orders"));

    private static FoundServer Server(string role) => new(
        new($"old-{role}", 6379, IsPod: true), "",
        InfoText.Parse($"redis_version:7.0.1\nrole:{role}\nmaxmemory_policy:allkeys-lru"));
}
