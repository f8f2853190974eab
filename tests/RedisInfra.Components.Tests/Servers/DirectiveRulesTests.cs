using System.Text.RegularExpressions;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;

namespace RedisInfra.Components.Tests.Servers;

public sealed class DirectiveRulesTests
{
    private static readonly BackupTopology[] s_topologies = Enum.GetValues<BackupTopology>();

    [Theory]
    [InlineData("cluster-databases", "4")]
    [InlineData("Cluster-Databases", "1")]
    [InlineData("repl-diskless-load", "flushdb")]
    [InlineData("REPL-DISKLESS-LOAD", " 'Flush-Before-Load' ")]
    [InlineData("repl-diskless-load", "\"\\x66lushdb\"")]
    [InlineData("repl-diskless-load", "swapdb flushdb")]
    [InlineData("min-replicas-max-lag", "0")]
    [InlineData("min-slaves-max-lag", "\"00\"")]
    [InlineData("min-replicas-max-lag", "-0")]
    [InlineData("cluster-slave-validity-factor", "0")]
    [InlineData("stop-writes-on-bgsave-error", "No")]
    [InlineData("no-appendfsync-on-rewrite", "yes")]
    [InlineData("auto-aof-rewrite-percentage", "0")]
    [InlineData("slave-ignore-maxmemory", "no")]
    [InlineData("slave-read-only", "no")]
    [InlineData("acl-pubsub-default", "allchannels")]
    [InlineData("import-mode", "yes")]
    [InlineData("aof-load-corrupt-tail-max-size", "1mb")]
    [InlineData("cluster-config-save-behavior", "best-effort")]
    [InlineData("cluster-announce-client-port", "7000")]
    [InlineData("primaryauth", "secret")]
    [InlineData("primaryuser", "app")]
    [InlineData("slaveof", "other 6379")]
    [InlineData("hz", "10\ncluster-databases 4")]
    [InlineData("hz", "10\rcluster-databases 4")]
    [InlineData("hz", "10\0")]
    [InlineData("hz", "\"10")]
    [InlineData("hz", " ")]
    [InlineData("repl-diskless-load flushdb #", "1")]
    [InlineData(" cluster-databases", "4")]
    [InlineData("\"cluster-databases\"", "4")]
    [InlineData("repl-timeout", "2")]
    [InlineData("repl-ping-slave-period", "60")]
    public async Task Check_LosesKeysOrDefeatsASafeguard_IsRefusedInBothArgumentsOfEveryTopology(
        string name, string value)
    {
        foreach (var topology in s_topologies)
        {
            var inConfig =
                Assert.Single(await CheckAsync(topology, new() { Server = { Config = { [name] = value } } }));
            var inOther = Assert.Single(
                await CheckAsync(topology, new() { Server = { UnsupportedConfig = { [name] = value } } }));

            Assert.DoesNotContain("UnsupportedConfig", $"{inConfig}");
            Assert.StartsWith("Server.UnsupportedConfig", inOther.Argument);
        }
    }

    [Theory]
    [InlineData("databases", "Standalone Sentinel")]
    [InlineData("min-slaves-to-write", "Cluster")]
    [InlineData("min-replicas-max-lag", "Standalone Cluster Twemproxy")]
    [InlineData("slave-priority", "Standalone Cluster Twemproxy")]
    [InlineData("repl-backlog-size", "Standalone Sentinel Cluster Twemproxy")]
    [InlineData("Hash-Max-Ziplist-Entries", "Standalone Sentinel Cluster Twemproxy")]
    [InlineData("cluster-node-timeout", "")]
    public async Task Check_DirectiveOfSomeTopologies_IsOnlyAllowedThere(string name, string allowedIn)
    {
        foreach (var topology in s_topologies)
        {
            var inConfig = await CheckAsync(topology, new() { Server = { Config = { [name] = "1" } } });
            var inOther = await CheckAsync(topology, new() { Server = { UnsupportedConfig = { [name] = "1" } } });

            var refusals = allowedIn.Contains($"{topology}") ? 0 : 1;
            Assert.Equal((topology, refusals, refusals), (topology, inConfig.Count, inOther.Count));
        }
    }

    [Theory]
    [InlineData("maxclient", "1", "Did you mean \"maxclients\"?")]
    [InlineData("maxmemory-polcy", "noeviction", "Did you mean \"maxmemory-policy\"?")]
    [InlineData("search-timeout", "500", "move it to `Server.UnsupportedConfig`")]
    [InlineData("search.reader-threads", "2", "move it to `Server.UnsupportedConfig`")]
    [InlineData("repl-diskless-load", "swapdb", "move it to `Server.UnsupportedConfig`")]
    public async Task Check_UnknownDirective_NeedsUnsupportedConfig(string name, string value, string advice)
    {
        var found = await CheckAsync(BackupTopology.Sentinel, new() { Server = { Config = { [name] = value } } });

        Assert.Contains(advice, Assert.Single(found).Remedy);
        Assert.Empty(
            await CheckAsync(BackupTopology.Sentinel, new() { Server = { UnsupportedConfig = { [name] = value } } }));
    }

    [Fact]
    public async Task Check_SameDirectiveByOtherNamesAndInBothArguments_IsRefused()
    {
        var args = new RedisStandaloneArgs
        {
            Server =
            {
                Config = { ["databases"] = "32", ["lua-time-limit"] = "1", ["busy-reply-threshold"] = "2" },
                UnsupportedConfig = { ["DATABASES"] = "1" },
            },
        };

        var found = await CheckAsync(BackupTopology.Standalone, args);

        Assert.Equal(["Server.Config", "Server.UnsupportedConfig"], found.Select(finding => finding.Argument));
    }

    [Theory]
    [InlineData("rename-command", "-flushall")]
    [InlineData("rename-command", "`DefaultUser`")]
    [InlineData("tls-port", "`Tls`")]
    [InlineData("bind", "`Clients`")]
    [InlineData("dir", "`Server.Storage`")]
    public void Find_DirectiveWithASubstitute_NamesTheSubstitute(string directive, string substitute) =>
        Assert.Contains(substitute, RefusedDirectives.Find(directive, BackupTopology.Standalone)?.Fix);

    [Fact]
    public async Task KnownDirectives_Each_HasASweepValueThatSomeSweptTopologyTakes()
    {
        var swept = SweepValues.Of(isValkey: false).Union(SweepValues.Of(isValkey: true)).ToDictionary();

        Assert.Equal(KnownDirectives.Names.Order(), swept.Keys.Order());
        foreach (var (name, value) in swept)
        {
            var inSet = await CheckAsync(BackupTopology.Sentinel, new() { Server = { Config = { [name] = value } } });
            var inCluster =
                await CheckAsync(BackupTopology.Cluster, new() { Server = { Config = { [name] = value } } });
            Assert.True(inSet.Count == 0 || inCluster.Count == 0, name);
        }
    }

    [Theory]
    [InlineData("## Directives that apply live", true)]
    [InlineData("## Directives that restart pods", false)]
    public void KnownDirectives_InTheReference_AreThoseOfTheTable(string heading, bool isLive)
    {
        var page = File.ReadAllText(Path.Combine(Snapshots.TestFolder, "../../docs/reference/directives.md"));
        var section = page.Split(heading)[1].Split("\n## ")[0];

        Assert.Equal(
            KnownDirectives.Names.Where(name => KnownDirectives.IsLive(name) == isLive).Order(StringComparer.Ordinal),
            Regex.Matches(section, "`([^`]+)`").Select(match => match.Groups[1].Value));
    }

    private static Task<IReadOnlyList<Diagnostic>> CheckAsync(BackupTopology topology, RedisStandaloneArgs args)
    {
        var violations = new Violations("cache");
        DirectiveRules.Check(args, topology, violations);
        return violations.AllAsync();
    }
}
