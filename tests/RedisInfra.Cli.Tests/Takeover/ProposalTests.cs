using RedisInfra.Cli.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Info;

namespace RedisInfra.Cli.Tests.Takeover;

public class ProposalTests
{
    private static readonly Proposal s_proposal = new(
        new("shop") { Service = "shop-redis" },
        new([Server("master"), Server("slave"), Server("") with { Watches = "mymaster" }], []),
        new() { Settings = new Dictionary<string, string> { ["maxmemory-policy"] = "allkeys-lru" } })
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

    [Fact]
    public void StackFile_OfASourceWithUsers_HasTheirRulesAndSecrets_AndTheSettingsThatClientsNotice()
    {
        var password = new SecretValue("shop-users", "app", "the-password-of-the-app");
        var users = new Dictionary<string, string>
        {
            ["default"] = "off ~* +@all",
            ["app"] = $"on sanitize-payload #{password.Digest} ~app:* -@all +@read",
            ["batch"] = "on #0123 ~* +@all",
            ["former"] = "off #0123 ~* +@all",
        };
        var acl = new SourceAcl(
            users.ToDictionary(user => user.Key, user => new SourceUser(user.Value.Split(' '))),
            Array.Empty<string>().ToLookup(command => command));
        var settings = new Dictionary<string, string> { ["notify-keyspace-events"] = "xE", ["timeout"] = "0" };
        var proposal = s_proposal with { Users = new(acl, [password]), Survey = new() { Settings = settings } };

        Assert.Contains(
            """
                  config:
                    notify-keyspace-events: "xE"
                  defaultUser: false
                  allowWeakPasswords: true
                  users:
                    - name: "app"
                      rules: "~app:* -@all +@read"
                      passwordSecret: { name: shop-users, key: app }
                    - name: "batch"
                      rules: "~* +@all"
                      # password: the old one, as a secret
                  serviceAliases:
            """,
            proposal.StackFile("orders"));
        Assert.Equal(["users[1].password"], proposal.MissingPasswords);
    }

    private static FoundServer Server(string role) => new(
        new($"old-{role}", 6379, IsPod: true), "",
        InfoText.Parse($"redis_version:7.0.1\nrole:{role}"));
}
