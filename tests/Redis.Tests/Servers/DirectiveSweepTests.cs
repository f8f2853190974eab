using System.Collections.Immutable;
using Redis.Tests.Cluster;
using Redis.Tests.Harness;
using Redis.Tests.Sentinel;
using RedisInfra.Components;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Servers;

/// <summary>
/// Sets every known directive on real servers, copies and switches over with it, removes it, restarts, and compares the
/// keys. All directives share one round, except those that would hide the effect of another directive.
/// </summary>
public sealed class DirectiveSweepTests
{
    private const string Redis8 = TestServers.Redis88, Valkey = TestServers.Valkey91;

    private static readonly string[] s_secondRound = ["repl-diskless-sync", "cluster-replica-no-failover", "loglevel"];

    public static TheoryData<string, int> Rounds =>
        new() { { Redis8, 1 }, { Redis8, 2 }, { Valkey, 1 }, { Valkey, 2 } };

    [PinnedServersTheory, MemberData(nameof(Rounds))]
    public async Task SentinelSet_DirectivesAreSetAndRemoved_KeepsAllKeys(string version, int round)
    {
        await using var set = new SetServers(version);
        await set.FormAsync();
        var shard = new SweptShard(set.Members, set.Deadline)
        {
            Databases = [0, 15],
            Render = (_, values) => ServerConfig.Render(
                new RedisStorage.Claims(), set.Persistence, values, SentinelConfigs.AddReplication),
            SettleAsync = set.FormedAsync,
            NameOfAsync = member => Task.FromResult(member.Address),
        };

        await SweepAsync(shard, DirectivesOf(version, round, BackupTopology.Sentinel));
    }

    [PinnedServersTheory, MemberData(nameof(Rounds))]
    public async Task Cluster_DirectivesAreSetAndRemoved_KeepsAllKeys(string version, int round)
    {
        const int NodeTimeoutSeconds = 5;
        var persistence = RedisPersistence.Both();
        var args = new RedisClusterArgs
        {
            Server = { Persistence = persistence },
            NodeTimeout = TimeSpan.FromSeconds(NodeTimeoutSeconds),
        };
        await using var pods = new ClusterPods(persistence, nodeTimeout: NodeTimeoutSeconds, version: version);
        await pods.FillAsync();
        LocalPod[] members = [pods.Of(0, 0), pods.Of(0, 1)];
        var shard = new SweptShard(members, pods.Deadline)
        {
            Databases = [0],
            Render = (member, values) => $"bind-source-addr {member.Address}\n"
                + ClusterPods.Render(args, values),
            SettleAsync = async () =>
            {
                await pods.UntilReadyAsync(members);
                await pods.FormAsync();
                return await pods.IsMasterAsync(members[0]) ? members[0] : members[1];
            },
            NameOfAsync = member => pods.CliAsync(member, "CLUSTER", "MYID"),
        };

        await SweepAsync(shard, DirectivesOf(version, round, BackupTopology.Cluster));

        await pods.HasAllAsync();
    }

    /// <summary>A test pod has neither replicas nor a cluster, which must not make it refuse a directive.</summary>
    [PinnedServersTheory, InlineData(Redis8), InlineData(Valkey)]
    public async Task TestPod_WithAllDirectivesOfACluster_BecomesReady(string version)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var pod = new LocalPod(version) { Kind = ServerKind.TestPod };
        var values = pod.Values with { RestartDirectives = DirectivesOf(version, round: 1, BackupTopology.Cluster) };
        var config = ClusterPods.Render(new(), values);

        await pod.CreateAsync(config, deadline.Token);

        await pod.UntilReadyAsync(true, deadline.Token);
    }

    private static ImmutableDictionary<string, string> DirectivesOf(
        string version, int round, BackupTopology topology) => SweepValues.Of(isValkey: version == Valkey)
        .Where(directive => s_secondRound.Contains(directive.Key) == (round == 2))
        .Where(directive => RefusedDirectives.Find(directive.Key, topology) is null)
        .ToImmutableDictionary();

    private static async Task SweepAsync(SweptShard shard, ImmutableDictionary<string, string> directives)
    {
        await shard.WriteAsync("before");

        await shard.DeclareAsync(directives);
        await shard.HasSettingsAsync(directives);
        await shard.WriteAsync("with");
        var copy = await shard.ReplaceReplicaAsync();
        if (directives.ContainsKey("dual-channel-replication-enabled"))
            Assert.Contains("dual channel", copy.Log, StringComparison.OrdinalIgnoreCase);
        await shard.SwitchOverAsync(copy);
        await shard.WriteAsync("after the switchover");

        await shard.DeclareAsync(ImmutableDictionary<string, string>.Empty);
        await shard.RestartAllAtOnceAsync();
        await shard.HasAllKeysAsync();
    }

    /// <summary>A master with its replicas. Each write and each switchover also compares all earlier keys.</summary>
    private sealed class SweptShard(IReadOnlyList<LocalPod> members, CancellationToken deadline)
    {
        /// <summary>Small and large values of each type, so that both encodings occur. {b} is in shard 0.</summary>
        private const string Write = """
            if ARGV[1] ~= '0' then redis.call('SELECT', ARGV[1]) end
            for _, size in ipairs({2, 40, 600}) do
              local key = '{b}' .. ARGV[2] .. size
              redis.call('SET', key .. 'string', string.rep('ab', size), 'EX', 86400)
              for i = 1, size do
                redis.call('RPUSH', key .. 'list', string.rep('x', 30) .. i)
                redis.call('HSET', key .. 'hash', 'field' .. i, i)
                redis.call('SADD', key .. 'numbers', i)
                redis.call('SADD', key .. 'set', 'member' .. i)
                redis.call('ZADD', key .. 'sorted', i / 3, 'member' .. i)
                redis.call('XADD', key .. 'stream', i .. '-1', 'field', i)
                redis.call('PFADD', key .. 'count', i)
              end
            end
            return 'OK'
            """;

        /// <summary>One line for each key, with its expiry time and a digest that no encoding changes.</summary>
        private const string Read = """
            if ARGV[1] ~= '0' then redis.call('SELECT', ARGV[1]) end
            local function sorted(items) table.sort(items) return items end
            local readers = {
              string = function(key) return redis.call(key:find('count$') and 'PFCOUNT' or 'GET', key) end,
              list = function(key) return redis.call('LRANGE', key, 0, -1) end,
              hash = function(key) return sorted(redis.call('HGETALL', key)) end,
              set = function(key) return sorted(redis.call('SMEMBERS', key)) end,
              zset = function(key) return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end,
              stream = function(key) return redis.call('XRANGE', key, '-', '+') end,
            }
            local lines = {}
            for _, key in ipairs(redis.call('KEYS', '{b}*')) do
              local digest = redis.sha1hex(cjson.encode(readers[redis.call('TYPE', key).ok](key)))
              table.insert(lines, table.concat({ARGV[1], key, redis.call('PEXPIRETIME', key), digest}, ' '))
            end
            return lines
            """;

        private ImmutableDictionary<string, string> _directives = ImmutableDictionary<string, string>.Empty;
        private string[] _keys = [];

        public required int[] Databases { get; init; }

        /// <summary>The redis.conf of a member.</summary>
        public required Func<LocalPod, ServerConfigValues, string> Render { get; init; }

        /// <summary>Waits until all members are ready, and returns the master.</summary>
        public required Func<Task<LocalPod>> SettleAsync { get; init; }

        /// <summary>The name of a replica in a switchover.</summary>
        public required Func<LocalPod, Task<string>> NameOfAsync { get; init; }

        public async Task WriteAsync(string prefix)
        {
            var master = await SettleAsync();
            foreach (var database in Databases)
                Assert.Equal("OK", await AskAsync(master, "EVAL", Write, "1", "{b}", $"{database}", prefix));

            var keys = await ReadAsync(master);
            Assert.Empty(_keys.Except(keys));
            Assert.Equal(24 * Databases.Length, keys.Count(line => line.Contains(prefix)));
            _keys = keys;
        }

        public async Task HasAllKeysAsync() => Assert.Equal(_keys, await ReadAsync(await SettleAsync()));

        /// <summary>As an update does: first the live directives, then the replicas, and last the master.</summary>
        public async Task DeclareAsync(ImmutableDictionary<string, string> directives)
        {
            _directives = directives;
            var live = directives.Where(directive => KnownDirectives.IsLive(directive.Key));
            var settings = string.Concat(live.Select(directive => $"{directive.Key} {directive.Value}\n"));
            foreach (var member in members)
            {
                var reply = await member.CallAsync(new AgentCall.Reload(member.Mount(settings: settings)), deadline);
                Assert.True(reply.Outcome == AgentOutcome.Done, reply.Message);
            }

            var master = await SettleAsync();
            foreach (var replica in members.Where(member => member != master))
                await RestartAsync(replica);
            await SwitchOverAsync(members.First(member => member != master));
            await RestartAsync(master);
        }

        /// <summary>Servers report values of several words in their own way, and deprecated ones not at all.</summary>
        public async Task HasSettingsAsync(ImmutableDictionary<string, string> directives)
        {
            var master = await SettleAsync();
            await Assert.AllAsync(directives.Where(directive => !directive.Value.Contains(' ')), async directive =>
            {
                var expected = ConfigText.AmountOf(directive.Value) is { } amount ? $"{amount}" : directive.Value;
                if ((await AskAsync(master, "CONFIG", "GET", directive.Key)).Split('\n') is [_, var reported])
                    Assert.Equal(expected, reported);
            });
        }

        /// <summary>Deletes the files of a replica, and returns it after its full sync.</summary>
        public async Task<LocalPod> ReplaceReplicaAsync()
        {
            var master = await SettleAsync();
            var replica = members.First(member => member != master);
            await replica.StopAsync(deadline);
            Directory.Delete(replica.Store, recursive: true);
            await StartAsync(replica);
            await SettleAsync();
            return replica;
        }

        /// <summary>
        /// The request is repeated, because the masters of a cluster only vote on a successor of the same member once
        /// in two node timeouts, and a replica that has restarted doesn't know of the last vote.
        /// </summary>
        public async Task SwitchOverAsync(LocalPod replica)
        {
            var master = await SettleAsync();
            var call = new AgentCall.SwitchOver(await NameOfAsync(replica));
            await master.UntilAsync(RequestAsync, deadline);
            await HasAllKeysAsync();

            async Task<bool> RequestAsync()
            {
                await master.CallAsync(call, deadline);
                return await SettleAsync() == replica;
            }
        }

        /// <summary>Without a running copy, the keys must come from the files.</summary>
        public async Task RestartAllAtOnceAsync()
        {
            await Task.WhenAll(members.Select(member => member.KillAsync(deadline)));
            await Task.WhenAll(members.Select(StartAsync));
        }

        private async Task RestartAsync(LocalPod member)
        {
            await member.StopAsync(deadline);
            await StartAsync(member);
            await SettleAsync();
        }

        private async Task StartAsync(LocalPod member)
        {
            var values = member.Values with { RestartDirectives = LiveSettings.RestartDirectives(_directives) };
            member.Budget = LocalPod.BudgetOf(values);
            await member.CreateAsync(Render(member, values), deadline);
            await member.UntilAsync(
                () => Task.FromResult(member.Server!.HasExited || member.Log.Contains("Ready to accept")), deadline);
            Assert.False(member.Log.Contains("FATAL CONFIG FILE ERROR"), member.Log);
        }

        private async Task<string[]> ReadAsync(LocalPod master)
        {
            var replies = await Task.WhenAll(
                Databases.Select(database => AskAsync(master, "EVAL", Read, "1", "{b}", $"{database}")));
            return [.. replies.SelectMany(reply => reply.Split('\n')).Order(StringComparer.Ordinal)];
        }

        private async Task<string> AskAsync(LocalPod member, params string[] command)
        {
            string[] login = ["-h", member.Address, "--pass", LocalPod.Password, "--no-auth-warning"];
            try
            {
                return (await RedisCli.RunAsync(deadline, [.. login, .. command])).Trim();
            }
            catch (OperationCanceledException late)
            {
                throw new TimeoutException($"{command[0]} got no answer in time:\n{member.Log}", late);
            }
        }
    }
}
