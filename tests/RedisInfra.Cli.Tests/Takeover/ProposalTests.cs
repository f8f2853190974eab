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
              replicas: 1
              resources: { memory: 512Mi }
              storage: { claims: { size: 8Gi } }
              maxMemoryPolicy: "allkeys-lru"
              passwordSecret: { name: shop-redis, key: redis-password }
              allowWeakPasswords: true
              serviceAliases: ["shop-redis"]
              takeover:
                service: "shop-redis"
                rehearse: true

        """,
        s_proposal.StackFile("orders"));

    private static FoundServer Server(string role) => new(
        new($"old-{role}", 6379, IsPod: true), "",
        InfoText.Parse($"redis_version:7.0.1\nrole:{role}\nmaxmemory_policy:allkeys-lru"));
}
