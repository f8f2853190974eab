using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Tests.Twemproxy.Files;

/// <summary>Redis.Tests asks a real nutcracker whether it refuses the same.</summary>
public sealed class NutcrackerFileTests
{
    [Fact]
    public void Read_APoolWithEverything_IsThat()
    {
        var pool = Assert.Single(NutcrackerFile.Read(
            """
            # The pool of sessions.
            alpha:
              listen: 0.0.0.0:22121
              hash: murmur
              hash_tag: "{}"
              distribution: modula
              timeout: 400
              backlog: 512
              client_connections: 10
              redis: true
              redis_auth: secret
              redis_db: 2
              preconnect: true
              tcpkeepalive: true
              reuseport: false
              auto_eject_hosts: true
              server_connections: 2
              server_retry_timeout: 2000
              server_failure_limit: 3
              servers:
               - cache-0:6379:1 cache-0
               - 10.0.0.1:6379:3
            """, "nutcracker.yml"));

        Assert.Equal(["cache-0:6379:1 cache-0", "10.0.0.1:6379:3"], pool.Servers.Select(server => $"{server}"));
        Assert.Equal(new RingPool("alpha", pool.Servers)
        {
            Listen = "0.0.0.0:22121",
            Hash = RingHash.Murmur,
            HashTag = "{}",
            Distribution = RingDistribution.Modula,
            TimeoutMs = 400,
            IsRedis = true,
            HasPassword = true,
            Database = 2,
        }, pool);
    }

    [Fact]
    public void Read_ThatLeavesOutAllItMay_HasNutcrackersDefaults()
    {
        var pool = Assert.Single(NutcrackerFile.Read("a:\n  listen: h:1\n  servers:\n   - h:2:1\n", "n.yml"));

        Assert.Equal((RingHash.Fnv1aBits64, RingDistribution.Ketama, "", (int?)null, false, 0), (pool.Hash,
            pool.Distribution, pool.HashTag, pool.TimeoutMs, pool.IsRedis, pool.Database));
    }

    [Fact]
    public void Read_EverythingWrong_AllToldAtOnceWithItsLine()
    {
        var refused = Assert.Throws<DiagnosticException>(() => NutcrackerFile.Read(
            """
            alpha:
              listen: nowhere
              hash: sha1
              hash_tag: "{"
              distribution: even
              timeout: soon
              redis: maybe
              redis_auth: hunter2
              server_connections: 0
              colour: red
              servers:
               - cache-0:6379:1 same
               - cache-1:6379:1 same
               - cache-2:6379
            beta:
              listen: 0.0.0.0:1
              listen: 0.0.0.0:2
            gamma:
              listen: 0.0.0.0:1
              servers: none
            gamma:
              listen: 0.0.0.0:9
              servers:
               - h:1:1
            delta: text
            """, "n.yml"));

        Assert.Equal(
        [
            "RI3420 n.yml:2", "RI3420 n.yml:3", "RI3420 n.yml:4", "RI3420 n.yml:5", "RI3420 n.yml:6", "RI3420 n.yml:7",
            "RI3420 n.yml:8", "RI3420 n.yml:9", "RI3420 n.yml:10", "RI3420 n.yml:13", "RI3420 n.yml:14",
            "RI3420 n.yml:15", "RI3420 n.yml:17", "RI3420 n.yml:18", "RI3420 n.yml:20", "RI3420 n.yml:21",
            "RI3420 n.yml:25",
        ], refused.Diagnostics.Select(found => $"{found.Code} {found.Where}"));
        // Whatever is wrong with it, a password is no text for messages.
        Assert.DoesNotContain("hunter2", refused.Message);
        Assert.Contains("RI3420 n.yml:3: \"hash: sha1\"", refused.Message);
        Assert.Contains("one_at_a_time, md5, ", refused.Message);
    }

    [Theory]
    [InlineData("", 1, "no pools")]
    [InlineData("- a\n", 1, "no pools")]
    [InlineData("a:\n  b: c: d\n", 2, "YAML")]
    [InlineData("---\na:\n  listen: h:1\n  servers:\n   - h:2:1\n", 1, "\"---\"")]
    [InlineData("a:\n  listen: h:1\n  servers: [\"h:2:1\"]\n", 3, "[ ]")]
    [InlineData("a: {listen: \"h:1\"}\n", 1, "{ }")]
    [InlineData("a:\n  listen: &x h:1\n  servers:\n   - h:2:1\n", 2, "\"&x\"")]
    [InlineData("a:\n  listen: !!str h:1\n  servers:\n   - h:2:1\n", 2, "tag:yaml.org,2002:str")]
    [InlineData("a:\n  listen: h:1\n  servers:\n    x: h:2:1\n", 3, "\"servers\"")]
    public void Read_OtherShapes_Refused(string text, int line, string fact)
    {
        var refused = Assert.Throws<DiagnosticException>(() => NutcrackerFile.Read(text, "n.yml"));

        Assert.StartsWith($"RI3420 n.yml:{line}: ", refused.Message);
        Assert.Contains(fact, refused.Diagnostics[0].Text);
    }

    [Fact]
    public void Choose_AmongSeveral_NeedsAName()
    {
        var pools = NutcrackerFile.Read(
            "a:\n  listen: h:1\n  servers:\n   - h:2:1\nb:\n  listen: h:3\n  servers:\n   - h:2:1\n", "n.yml");

        Assert.Equal("b", NutcrackerFile.Choose(pools, "b", "n.yml").Name);
        Assert.Equal("a", NutcrackerFile.Choose([pools[0]], null, "n.yml").Name);
        var unnamed = Assert.Throws<DiagnosticException>(() => NutcrackerFile.Choose(pools, null, "n.yml"));
        Assert.Matches("^RI3427 n.yml: .* a, b", unnamed.Message);
        var unknown = Assert.Throws<DiagnosticException>(() => NutcrackerFile.Choose(pools, "c", "n.yml"));
        Assert.Matches("^RI3427 n.yml: .*\"c\"", unknown.Message);
    }
}
