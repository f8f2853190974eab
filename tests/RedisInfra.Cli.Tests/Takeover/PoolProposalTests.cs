using System.Text.Json;
using RedisInfra.Admin.Takeover;
using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Cli.Takeover;
using RedisInfra.Components;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Stacks;
using YamlDotNet.Serialization;

namespace RedisInfra.Cli.Tests.Takeover;

public class PoolProposalTests
{
    private const string Password = "the-old-password";

    /// <summary>Each key of a pool, with a value and with what the proposal says about it.</summary>
    private static readonly (string Key, string Value, string Proposed)[] s_keys =
    [
        ("listen", "0.0.0.0:26379", "  port: 26379\n"),
        ("hash", "murmur", "  hash: murmur\n"),
        ("hash_tag", "\"[]\"", "  hashTag: \"[]\"\n"),
        ("distribution", "modula", "  distribution: modula\n"),
        ("timeout", "1000", "  timeout: 1000ms\n"),
        ("backlog", "1024", "# \"backlog: 1024\" is left out: "),
        ("client_connections", "10", "# \"client_connections: 10\" is left out: "),
        ("redis", "true", "# \"redis: true\" is left out: "),
        ("tcpkeepalive", "false", "# tcpkeepalive is always on"),
        ("reuseport", "true", "# \"reuseport: true\" is left out: "),
        ("redis_auth", Password, "# redis_auth isn't printed"),
        ("redis_db", "0", "# \"redis_db: 0\" is left out: "),
        ("preconnect", "true", "  preconnect: true\n"),
        ("auto_eject_hosts", "true", "# \"auto_eject_hosts: true\" is kept"),
        ("server_connections", "4", "# \"server_connections: 4\" is left out: "),
        ("server_retry_timeout", "2000", "  ejectFor: 2000ms\n"),
        ("server_failure_limit", "3", "  ejectAfterFailures: 3\n"),
        ("servers", "\n   - a:6379:1 one\n   - b:6379:3", "  weights: { \"0\": 1, \"1\": 3 }\n"),
    ];

    [Fact]
    public async Task StackFile_EveryKey_IsKeptOrExplained_AndIsValid()
    {
        var proposal = Propose("alpha:\n" + string.Concat(s_keys.Select(key => $"  {key.Key}: {key.Value}\n")));

        var text = proposal.StackFile("orders");

        Assert.Equal(NutcrackerPoolReader.Keys.Order(), s_keys.Select(key => key.Key).Order());
        Assert.All(s_keys, key => Assert.Contains(key.Proposed, text));
        Assert.DoesNotContain(Password, text);
        var pool = await ReadAsync(text);
        Assert.Equal((26379, TimeSpan.FromSeconds(1), 3), (pool.Port, pool.Timeout, pool.Weights[1]));
    }

    [Fact]
    public async Task StackFile_MissingKeys_HaveTheDefaultsOfNutcracker()
    {
        var pool = await ReadAsync(Propose(FileWith("auto_eject_hosts: true")).StackFile("orders"));

        Assert.True(pool is { Timeout: null, HashTag: null, EjectAfterFailures: 2, EjectFor.TotalSeconds: 30 });
    }

    [Theory]
    [InlineData("timeout: 0", "timeout: the old proxies have none")]
    [InlineData("timeout: 90000", "\"timeout: 90000\" becomes 60000")]
    [InlineData("hash_tag: \"a \"", "\"hash_tag: a \" is left out")]
    [InlineData("auto_eject_hosts: false", "\"auto_eject_hosts: false\" is left out")]
    [InlineData("server_failure_limit: 3", "no effect without auto_eject_hosts")]
    [InlineData("auto_eject_hosts: true\n  server_failure_limit: 0", "\"server_failure_limit: 0\" becomes 1")]
    [InlineData("auto_eject_hosts: true\n  server_retry_timeout: 1", "\"server_retry_timeout: 1\" becomes 1000")]
    public Task StackFile_ValueThatCannotBeKept_IsExplained(string line, string comment) =>
        AssertValidAsync(FileWith(line), comment);

    [Theory]
    [InlineData("0.0.0.0:80", "port: 80\n")]
    [InlineData("0.0.0.0:22222", "port: 22222\n")]
    [InlineData("127.0.0.1:6379", "only keeps its port")]
    [InlineData("/run/nutcracker.sock 0666", "can't use a Unix socket")]
    public Task StackFile_AnyListener_IsKeptOrExplained(string listen, string text) =>
        AssertValidAsync(FileWith(listen: listen), text);

    [Theory]
    [InlineData("a:1:5000\n   - b:1:1", "the weights are scaled down")]
    [InlineData("a:1:7\n   - b:1:7", "the weight 7 is left out")]
    public Task StackFile_WeightsThatAreNotKept_AreExplained(string servers, string comment) =>
        AssertValidAsync(FileWith(servers: servers), comment);

    [Theory]
    [InlineData("true", "--pool beta")]
    [InlineData("false", "The pool beta is left out: its servers are memcached")]
    public Task StackFile_AnotherPool_IsNamed(string isRedis, string comment) => AssertValidAsync(
        $"{FileWith()}beta:\n  listen: h:2\n  redis: {isRedis}\n  servers:\n   - c:1:1\n", comment);

    [Theory]
    [InlineData("worker_threads: 4", "a:1:1", "\"worker_threads\" is unknown")]
    [InlineData("redis_db: 2", "a:1:1", "redis_db: 2")]
    [InlineData("distribution: random", "a:1:1\n   - b:1:1", "distribution: random")]
    [InlineData("", "/run/redis.sock:1", "/run/redis.sock is a Unix socket")]
    public void Seeds_PoolThatCannotBeTakenOver_IsRefusedWithItsSetting(string line, string servers, string reason)
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, FileWith(line, servers: servers));
            var request = new TakeoverRequest("") { NutcrackerFile = file, Target = new() { Name = "inspect" } };

            var refusal = Assert.Throws<DiagnosticException>(() => ServerSeeds.From(request, PodDirectory.Empty));

            Assert.Contains(reason, refusal.Message);
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static string FileWith(string line = "", string listen = "0.0.0.0:22121", string servers = "a:6379:1") =>
        $"alpha:\n  listen: {listen}\n  redis: true\n  {line}\n  servers:\n   - {servers}\n";

    private static async Task AssertValidAsync(string file, string expected)
    {
        var text = Propose(file).StackFile("orders");

        Assert.Contains(expected, text);
        await ReadAsync(text);
    }

    private static Proposal Propose(string file)
    {
        var settings = NutcrackerSettings.Read(file, "nutcracker.yml", "alpha");
        var info = InfoText.Parse("redis_version:7.0.1\nrole:master");
        var servers = settings.Pool.Servers.Select(
            server => new FoundServer(new(server.Host, server.Port), server.Name, info));
        var request = new TakeoverRequest("") { NutcrackerFile = "nutcracker.yml" };
        return new(request, new([.. servers], [], settings.Pool), new()) { Pool = new(settings), PasswordLength = 16 };
    }

    /// <summary>Reads and validates a stack file as the program does.</summary>
    private static async Task<TwemproxyServerPoolArgs> ReadAsync(string stackFile)
    {
        var yaml = new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build();
        var json = new SerializerBuilder().JsonCompatible().Build().Serialize(yaml.Deserialize<object>(stackFile));
        var redis = JsonSerializer.Deserialize<JsonElement>(json).GetProperty("config")
            .GetProperty("redis-infra:redis");
        var images = JsonSerializer.Deserialize<JsonElement>("""{ "twemproxy": "twemproxy:0.5.0" }""");
        var deployment = Assert.Single(await StackFile.ReadAsync("dev", new RawConfig(redis, images)));
        return Assert.Single(Assert.IsType<TwemproxyPoolArgs>(deployment.Args).Pools);
    }
}
