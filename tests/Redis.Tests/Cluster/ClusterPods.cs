using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Cluster;

/// <summary>The members of a RedisCluster with their agents, 3 shards of 2. An address stands for each name.</summary>
internal sealed class ClusterPods : IAsyncDisposable
{
    /// <summary>One of each shard, in their order.</summary>
    private static readonly string[] s_tags = ["b", "c", "a"];

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(150));
    private readonly RedisPersistence _persistence;
    private readonly TimeSpan _nodeTimeout;

    /// <param name="persistence">Of all members.</param>
    /// <param name="isExternal">Whether members report other names than their own to clients.</param>
    /// <param name="nodeTimeout">In seconds.</param>
    /// <param name="version">Of the servers; null for the machine's own.</param>
    public ClusterPods(
        RedisPersistence persistence, bool isExternal = false, int nodeTimeout = 2, string? version = null)
    {
        (_persistence, _nodeTimeout) = (persistence, TimeSpan.FromSeconds(nodeTimeout));
        All = [.. Enumerable.Range(0, 6).Select(_ => new LocalPod(version) { Kind = ServerKind.Cluster })];
        Desired = DesiredCluster.Create(
            "cache",
            [.. All.Select((pod, at) => new Member($"cache-{at / 2}-{at % 2}", at / 2, at % 2, pod.Address, 6379))],
            nodeTimeout * 1000);
        Connections = new ClusterConnections(new DirectConnector(), new ClusterAccess { Password = LocalPod.Password });

        // 0177 is 127, but as a text it is another name.
        var external = All.Where(_ => isExternal)
            .Select(pod => new ExternalAddress(pod.Address, $"0177{pod.Address[3..]}"));
        foreach (var pod in All)
        {
            Join(pod, Desired.Members.Select(member => new ListedMember(member.Shard, member.Host)));
            pod.Mount(others: ("external", MemberLists.Write(external)));
        }
    }

    public IReadOnlyList<LocalPod> All { get; }

    public DesiredCluster Desired { get; }

    public ClusterConnections Connections { get; }

    public CancellationToken Deadline => _deadline.Token;

    /// <summary>The end of each pod's log, for the message of a failure.</summary>
    public string LastLogs =>
        string.Join('\n', All.SelectMany(pod => pod.Log.Split('\n').TakeLast(20).Prepend(pod.Address)));

    public static IEnumerable<string> Keys(string tag) =>
        Enumerable.Range(0, 100).Select(number => $"{{{tag}}}:{number}");

    /// <summary>Gives a pod its name, and its list of members.</summary>
    public static void Join(LocalPod pod, IEnumerable<ListedMember> members)
    {
        foreach (var name in new[] { "POD_NAME", PodLayout.Host, PodLayout.PodIp })
            pod.Environment[name] = pod.Address;
        var folder = Directory.CreateDirectory(pod.PathOf(PodLayout.SetFolder)).FullName;
        File.WriteAllText($"{folder}/{PodLayout.Members}", MemberLists.Write(members));
    }

    /// <summary>Members see each other at the addresses from which they connect.</summary>
    public static string Config(LocalPod pod, RedisPersistence persistence, TimeSpan nodeTimeout) =>
        $"bind-source-addr {pod.Address}\nenable-debug-command yes\n" + Render(
            new RedisClusterArgs { Server = { Persistence = persistence }, NodeTimeout = nodeTimeout }, pod.Values);

    public static string Render(RedisClusterArgs args, ServerConfigValues values) => ServerConfig.Render(
        args.Server.Storage, args.Server.Persistence, values, conf => RedisClusterConfig.AddCluster(conf, args));

    public LocalPod Of(int shard, int index) => All[(2 * shard) + index];

    /// <summary>Starts new pods on the files that are there.</summary>
    public Task StartAsync(params IEnumerable<LocalPod> pods) =>
        Task.WhenAll(pods.Select(pod => pod.CreateAsync(Config(pod, _persistence, _nodeTimeout), Deadline)));

    /// <summary>Starts all, forms the cluster, and writes keys that the replicas have.</summary>
    public async Task FillAsync()
    {
        await StartAsync(All);
        await UntilReadyAsync(All);
        await FormAsync();
        foreach (var (shard, tag) in s_tags.Index())
        {
            Assert.Equal("OK", await CliAsync(All[0], ["MSET", .. Keys(tag).SelectMany(key => new[] { key, "1" })]));
            await UntilAsync(async () => await CliAsync(Of(shard, 1), "DBSIZE") == "100");
        }
    }

    public async Task HasAllAsync()
    {
        await FormAsync();
        for (var shard = 0; shard < s_tags.Length; shard++)
            Assert.Equal("100", await CountKeysAsync(shard));
    }

    /// <summary>How many of the 100 keys that <see cref="FillAsync"/> has written to a shard exist.</summary>
    public Task<string> CountKeysAsync(int shard) => CliAsync(All[0], ["EXISTS", .. Keys(s_tags[shard])]);

    /// <summary>Their pods and their disks are gone at once.</summary>
    public async Task LoseAsync(params IEnumerable<LocalPod> pods)
    {
        foreach (var pod in pods)
        {
            await pod.KillAsync(Deadline);
            Directory.Delete(pod.Store, recursive: true);
        }
    }

    /// <summary>Overwrites the middle of its append-only file.</summary>
    public static void Damage(LocalPod pod)
    {
        using var file = File.OpenWrite(Directory.GetFiles($"{pod.Store}/appendonlydir", "*.incr.aof").Single());
        file.Position = file.Length / 2;
        file.Write("damaged-damaged-damaged-damaged"u8);
    }

    /// <summary>Meanwhile, servers that have ended are started again, as the kubelet does.</summary>
    public async Task UntilReadyAsync(params IEnumerable<LocalPod> pods)
    {
        foreach (var pod in pods)
        {
            await UntilAsync(() =>
            {
                if (pod.Server!.HasExited)
                    pod.StartServer();
                return pod.IsReadyAsync(Deadline);
            });
        }
    }

    /// <summary>
    /// A master gets a new replication id with its first replica, and with a promotion. Until its agent has seen that
    /// id, the agent can't tell whether a replica has all writes, and restarts the master from its own files.
    /// </summary>
    public async Task UntilReplicationIdIsNotedAsync(LocalPod master)
    {
        var info = InfoText.Parse(await CliAsync(master, "INFO", "replication"));
        var file = $"{master.Store}/redisinfra-replication-id";
        await UntilAsync(() =>
            Task.FromResult(File.Exists(file) && File.ReadAllText(file) == info.Text("master_replid")));
    }

    /// <summary>Waits until something holds. If it never does, the failure shows the logs.</summary>
    public async Task UntilAsync(Func<Task<bool>> holds)
    {
        try
        {
            while (!await holds())
                await Task.Delay(50, Deadline);
        }
        catch (OperationCanceledException)
        {
            Assert.Fail(LastLogs);
        }
    }

    public async Task<FormationOutcome> FormAsync() =>
        await new ClusterFormer(Connections, Desired).FormAsync(Deadline);

    public async Task<bool> IsMasterAsync(LocalPod pod) => (await CliAsync(pod, "ROLE")).StartsWith("master");

    public async Task<string> CliAsync(LocalPod pod, params string[] command) => (await RedisCli.RunAsync(
        Deadline, ["-c", "-h", pod.Address, "--pass", LocalPod.Password, "--no-auth-warning", .. command])).Trim();

    public async ValueTask DisposeAsync()
    {
        await Connections.DisposeAsync();
        foreach (var pod in All)
            await pod.DisposeAsync();
        _deadline.Dispose();
    }
}
