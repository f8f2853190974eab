using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Sentinel;

public sealed class ValidationTests
{
    [Theory]
    [InlineData(2, 2, 2, 0, "Sentinels")]
    [InlineData(2, 4, 3, 0, "Sentinels")]
    [InlineData(2, 3, 4, 0, "Quorum")]
    [InlineData(2, 3, 3, 0, "Quorum")]
    [InlineData(2, 3, 1, 0, "Quorum")]
    [InlineData(0, 3, 2, 0, "Replicas")]
    [InlineData(2, 3, 2, 3, "MinReplicasToWrite")]
    public void Check_CountsThatCannotWork_Refused(int replicas, int sentinels, int quorum, int toWrite, string wrong)
    {
        var args = new RedisSentinelArgs
        {
            Replicas = replicas,
            Sentinels = sentinels,
            Quorum = quorum,
            MinReplicasToWrite = toWrite,
        };

        Assert.Contains(
            RedisSentinelRules.Check("cache", args),
            found => found.Code == "RI2003" && found.ToString().Contains($": {wrong}: "));
    }

    [Fact]
    public void CheckShape_EverythingWrong_SaysAllOfIt() => Snapshots.CheckText(
        "sentinel-impossible-shape",
        string.Join('\n', RedisSentinelRules.Check("Cache", new RedisSentinelArgs
        {
            Replicas = 0,
            Sentinels = 4,
            Quorum = 4,
            DownAfter = TimeSpan.FromMilliseconds(100),
            FailoverTimeout = TimeSpan.FromSeconds(1),
            MinReplicasToWrite = 1,
            Server = { Storage = new RedisStorage.Claims { RetentionPolicy = RedisRetentionPolicy.Delete } },
            Users =
            [
                new RedisUserArgs { Name = "my app", Rules = "+get" },
                new RedisUserArgs { Name = "-app", Rules = "+get" },
                new RedisUserArgs { Name = "app", Rules = "+get" },
                new RedisUserArgs { Name = "app", Rules = "+set" },
                new RedisUserArgs { Name = "exporter", Rules = "+get" },
            ],
            SentinelUsers = [new RedisUserArgs { Name = "redisinfra-x", Rules = "+get" }],
            Proxy = new RedisSentinelProxyArgs
            {
                Replicas = 1,
                ReadService = new RedisServiceArgs { InternalLoadBalancer = RedisInternalLoadBalancer.Gcp },
            },
        })));

    [Fact]
    public async Task Check_EveryInputWrong_SaysAllOfIt() => Snapshots.CheckText(
        "sentinel-everything-wrong",
        string.Join('\n', await RedisSentinelRules.Check("cache", new RedisSentinelArgs
        {
            Namespace = "My Space",
            Image = "redis",
            Proxy = new RedisSentinelProxyArgs
            {
                Image = "haproxy:latest",
                Resources = { Memory = "16Mi" },
            },
            Server =
            {
                Resources = { Memory = "16Mi" },
                MaxMemoryPercent = 95,
                Config = { ["Replica-Priority"] = "1", ["requirepass"] = "no" },
            },
            SentinelResources = { Memory = "16Mi" },
            Password = "a, b",
            SentinelPassword = "short",
            Users =
            [
                new RedisUserArgs
                {
                    Name = "app", Rules = "on >secret-password <secret !ab nopass RESET +get", Password = "short",
                },
                new RedisUserArgs { Name = "jobs", Rules = "get +@ + +a|b|c %X~a %R~ ~ (>x ~a) (on +get" },
                new RedisUserArgs { Name = "typos", Rules = "~* ~app:* +gett -@dangeros (+client|setnme" },
                new RedisUserArgs { Name = "web", Rules = "" },
            ],
            SentinelUsers =
            [
                new RedisUserArgs { Name = "app", Rules = "+get\nrequirepass x" },
                new RedisUserArgs { Name = "jobs", Rules = "+get +@search +json.get +sentinel|mastrs" },
            ],
            Pod = { UserId = 0 },
            SentinelService = { NodePort = 30000, ClientAffinity = TimeSpan.Zero },
        }).AllAsync()));

    [Theory]
    [InlineData("on ~app:* %R~shared:* %RW~own:* +@read -@dangerous +client|setname -flushall &news.* +JSON.GET")]
    [InlineData("off allkeys resetkeys ALLCHANNELS resetchannels allcommands nocommands sanitize-payload")]
    [InlineData("+get ~a(b) (+set ~c) (~d:* %W~e +set) (allkeys)")]
    [InlineData("  allchannels  -@all  +select|0  db=0  +@search  +@timeseries  -ft.search  +ft.config|get  ")]
    public async Task Check_RulesOfRedis_AreTaken(string rules) => Assert.Empty(await RedisSentinelRules.Check(
        "cache", new RedisSentinelArgs { Users = [new RedisUserArgs { Name = "app", Rules = rules }] }).AllAsync());

    [Fact]
    public void Warn_WhatIsLikelyNotMeant_SaysSo() => Snapshots.CheckText(
        "sentinel-warnings",
        string.Join('\n', RedisSentinelRules.Warn("cache", new RedisSentinelArgs
        {
            Replicas = 1,
            MinReplicasToWrite = 1,
            Server = { Storage = new RedisStorage.Ephemeral() },
        })));
}
