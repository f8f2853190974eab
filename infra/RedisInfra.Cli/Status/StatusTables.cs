using System.Globalization;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.History;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Ring;
using static RedisInfra.Cli.Status.StatusCell;

namespace RedisInfra.Cli.Status;

/// <summary>Arranges the observation of a deployment in tables. It judges nothing: states come from findings.</summary>
internal sealed class StatusTables(Observation observation, DeploymentHealth health)
{
    /// <summary>The lower half of a zxid counts the changes since the last election.</summary>
    private const int CounterBits = 32;

    private readonly Dictionary<string, ObservedPod> _pods = observation.Pods.ToDictionary(pod => pod.Name);

    public IReadOnlyList<StatusTable> Create(DeployedComponent deployment, Declaration declaration)
    {
        var tables = observation.Topologies.SelectMany(TablesOf).ToList();
        if (declaration.IsStopped)
            tables.Add(StoppedTable.Create(deployment, declaration, observation));
        else if (deployment.HasIndependentServers)
            tables.Add(StandaloneTable(deployment.Name, declaration));
        if (declaration.Redundancy?.Groups.FirstOrDefault(group => group.Kind == GroupKind.Proxies) is { } proxies)
            tables.Add(ProxyTable(deployment.Name, proxies));
        if (deployment.Backups.Any())
            tables.Add(new("backups", deployment.Name, "backups", [.. deployment.Backups.Select(BackupRow)]));
        return tables;
    }

    private IEnumerable<StatusTable> TablesOf(ObservedTopology topology) => topology switch
    {
        ObservedTopology.RedisCluster cluster => [ClusterTable(cluster.Name, cluster.Views)],
        ObservedTopology.SentinelSet set => [ServerTable(set), SentinelTable(set)],
        ObservedTopology.Pool pool => pool.Declared.HasProxies ? [PoolTable(pool)] : [],
        ObservedTopology.Ensemble ensemble => [EnsembleTable(ensemble)],
        _ => throw new ArgumentOutOfRangeException(nameof(topology)),
    };

    /// <summary>The table also lists pods that shouldn't exist, because clients reach them, too.</summary>
    private StatusTable StandaloneTable(string name, Declaration declaration)
    {
        var existing = new PodRoster(declaration, observation.Pods).All.Where(pod => pod.IsDataServer);
        var declared = declaration.Workloads.SelectMany(workload => workload.PodNames).ToList();
        var pods = declared.Union(existing.Select(pod => pod.Name));
        var summary = declared.Count > 1 ? "independent servers" : "standalone server";
        return new("standalone", name, summary, [.. pods.Select(StandaloneRow)]);
    }

    private StatusCell[] StandaloneRow(string pod)
    {
        var info = InfoOf(pod);
        return
        [
            Word("pod", pod), Number("keys", info?.KeyCount),
            .. MemoryOf(info), .. DetailsOf(pod), StateOf(pod, hasAnswered: info is not null),
        ];
    }

    private StatusTable ProxyTable(string name, DeclaredGroup proxies)
    {
        var pods = observation.Pods.Where(pod => pod.Workload == proxies.Workload);
        return new("proxies", name, "proxies", [.. pods.Select(ProxyRow)]);
    }

    private StatusCell[] ProxyRow(ObservedPod pod) =>
        [Word("pod", pod.Name), .. DetailsOf(pod.Name), StateOf(pod.Name, hasAnswered: pod.IsReady)];

    private StatusTable ClusterTable(string name, ObservedCluster cluster)
    {
        var views = cluster.Views.OrderBy(view => view.Member.Shard)
            .ThenBy(view => view is not NodeView.Live { Self.IsMaster: true })
            .ThenBy(view => view.Member.Name, StringComparer.Ordinal);
        var rows = views.Select(view => MemberRow(cluster, view));
        return new("cluster", name, $"{cluster.ClaimedSlots.Count} of 16384 slots", [.. rows]);
    }

    private StatusCell[] MemberRow(ObservedCluster cluster, NodeView view)
    {
        var pod = view.Member.Name;
        var live = view as NodeView.Live;
        var info = InfoOf(pod);
        var master = live?.Self.Master is { } id ? cluster.ById(id) : null;
        var masterInfo = master is null ? null : InfoOf(master.Member.Name);
        var lag = Lag(masterInfo?.Number("master_repl_offset"), info?.Number("slave_repl_offset"));
        return
        [
            Word("pod", pod), RoleOf(live?.Self.IsMaster), Number("shard", view.Member.Shard),
            Number("slots", live?.Self.Slots.Count), Number("keys", info?.KeyCount ?? live?.KeyCount),
            .. MemoryOf(info), Bytes("lag", lag),
            Word("link", live is null ? null : LinkOf(live.Self.IsMaster, live.IsMasterLinkUp)),
            .. DetailsOf(pod), MasterSinceOf(pod), StateOf(pod, hasAnswered: live is not null),
        ];
    }

    private StatusTable ServerTable(ObservedTopology.SentinelSet set)
    {
        var views = set.Views;
        var servers = views.Answering.Concat(views.Servers.Where(server => server.Problem is not null))
            .OrderBy(server => set.NameOf(server.Endpoint), StringComparer.Ordinal);
        var summary = views.Master is { } master
            ? $"master {set.NameOf(master.Endpoint)}"
            : "no master that all agree on";
        return new("servers", set.Declared.MasterName, summary, [.. servers.Select(server => ServerRow(set, server))]);
    }

    private StatusCell[] ServerRow(ObservedTopology.SentinelSet set, ObservedServer server)
    {
        var pod = set.NameOf(server.Endpoint);
        var answer = server.Problem is null ? server : null;
        long? lag = null;
        if (answer is { IsMaster: false } && set.Views.Master is { } master && answer.IsReplicaOf(master))
            lag = Lag(master.Offset, answer.Offset);
        return
        [
            Word("pod", pod), RoleOf(answer?.IsMaster), Number("keys", answer?.Keys),
            .. MemoryOf(InfoOf(pod)), Bytes("lag", lag),
            Word("link", answer is null ? null : LinkOf(answer.IsMaster, answer.IsLinkUp)),
            .. DetailsOf(pod), MasterSinceOf(pod), StateOf(pod, hasAnswered: answer is not null, server.Endpoint),
        ];
    }

    private StatusTable SentinelTable(ObservedTopology.SentinelSet set)
    {
        var rows = set.Views.Sentinels.OrderBy(sentinel => set.NameOf(sentinel.Endpoint), StringComparer.Ordinal)
            .Select(sentinel => SentinelRow(set, sentinel));
        return new("sentinels", set.Declared.MasterName, "Sentinels", [.. rows]);
    }

    private StatusCell[] SentinelRow(ObservedTopology.SentinelSet set, ObservedSentinel sentinel)
    {
        var pod = set.NameOf(sentinel.Endpoint);
        var watcher = sentinel.IsWatching ? sentinel : null;
        return
        [
            Word("pod", pod),
            Word("master", sentinel.Master.Length == 0 ? null : set.NameOf(sentinel.Master)),
            Number("quorum", watcher?.Quorum), Number("others", watcher?.Sentinels.Length),
            Number("replicas", watcher?.Replicas.Length),
            .. DetailsOf(pod), StateOf(pod, hasAnswered: watcher is not null, sentinel.Endpoint),
        ];
    }

    private StatusTable PoolTable(ObservedTopology.Pool pool)
    {
        var spec = pool.Declared;
        var selector = spec.Proxies.Split(',');
        var proxies = observation.Pods.Where(pod => HasLabels(pod, selector)).ToList();
        var openness = pool.Fence is { IsClosed: true } ? "closed" : "open";
        var fenceText = pool.Fence is { } fence
            ? $"generation {fence.Generation} is {openness}"
            : "no shard reports its ring";
        var summary = $"{proxies.Count(proxy => proxy.IsReady)} of {proxies.Count} proxies serve, {fenceText}";

        var ring = new KeyRing(spec.Ring);
        var shares = ring.Servers.Zip(RingShares.Compute(ring))
            .ToDictionary(pair => pair.First.Name, pair => pair.Second);
        var rows = spec.Ring.Servers.Zip(pool.Shards, (shard, answer) => ShardRow(shard, shares[shard.Name], answer));
        return new("pool", spec.Name, summary, [.. rows]);
    }

    /// <param name="labels">Each label as "key=value".</param>
    private static bool HasLabels(ObservedPod pod, IEnumerable<string> labels)
    {
        var own = pod.Labels.Select(label => $"{label.Key}={label.Value}").ToHashSet();
        return own.IsSupersetOf(labels);
    }

    private StatusCell[] ShardRow(RingServer shard, double share, ShardAnswer answer)
    {
        var percent = Math.Round(100 * share, 1);
        var percentText = string.Create(CultureInfo.InvariantCulture, $"{percent:0.0} %");
        return
        [
            Word("shard", shard.Name), Number("weight", shard.Weight),
            new StatusCell("share", percent, percentText) { Key = "sharePercent", IsNumber = true },
            Number("keys", answer.Info?.KeyCount), .. MemoryOf(answer.Info),
            .. DetailsOf(shard.Name), StateOf(shard.Name, hasAnswered: answer.Failure is null),
        ];
    }

    private StatusTable EnsembleTable(ObservedTopology.Ensemble ensemble)
    {
        var configuration = ensemble.Configuration;
        var serving = ensemble.Servers.Where(answer => answer.Role != ZookeeperRole.None);
        var voting = configuration?.Voters.Count(voter => serving.Any(answer => answer.Server.Id == voter.Id));
        var summary = configuration is null
            ? "no server reports who votes"
            : $"{voting} of {ensemble.Servers.Length} servers vote, configuration {configuration.Version:x}";
        var leader = ensemble.Servers.FirstOrDefault(answer => answer.Role == ZookeeperRole.Leader);
        var rows = ensemble.Servers.Select(answer => EnsembleRow(answer, configuration, ZxidOf(leader?.Text ?? "")));
        return new("ensemble", ensemble.Declared.Name, summary, [.. rows]);
    }

    private StatusCell[] EnsembleRow(EnsembleAnswer answer, ZookeeperConfiguration? configuration, long? leaderZxid)
    {
        var pod = answer.Server.Pod;
        var votes = configuration?.Voters.Any(voter => voter.Id == answer.Server.Id);
        var version = FourLetterWord.Find(answer.Text, "Zookeeper version: ")?.Split('-', ',')[0];
        return
        [
            Word("pod", pod),
            Word("role", answer.Role == ZookeeperRole.None ? null : answer.Role.ToString().ToLowerInvariant()),
            new StatusCell("votes", votes, votes switch { true => "yes", false => "no", _ => "" }),
            Number("lag", ChangesBehind(leaderZxid, ZxidOf(answer.Text))),
            Number("waiting", NumberIn(answer.Text, "Outstanding: ")),
            Number("znodes", NumberIn(answer.Text, "Node count: ")),
            Bytes("data", NumberIn(answer.Text, "zk_approximate_data_size")),
            .. DetailsOf(pod, version), MasterSinceOf(pod, "leader"),
            StateOf(pod, hasAnswered: answer.Role != ZookeeperRole.None),
        ];
    }

    private StatusCell[] BackupRow(DeployedBackups backups) =>
    [
        Word("backups of", backups.Name) with { Key = "name" },
        Word("target", backups.Target) with { IsDetail = true },
        LastSuccessOf("last backup", backups.CronJob) with { Key = "lastBackup" },
        LastSuccessOf("last test that passed", BackupLayout.TestOf(backups.CronJob)) with { Key = "lastTest" },
        Number("held", CountHeld(backups.CronJob)) with { IsHiddenIfEmpty = true },
    ];

    private int? CountHeld(string cronJob) => JobHistory.FindHolds(
        observation.FindHistory(cronJob), observation.FindHistory(BackupLayout.HoldCheckOf(cronJob)))?.Held;

    private StatusCell LastSuccessOf(string column, string cronJob)
    {
        if (observation.FindHistory(cronJob) is not { } history)
            return Word(column, null);
        var text = history.LastSuccess is { } time ? $"{Amounts.About(observation.Time - time)} ago" : "none";
        return new StatusCell(column, history.LastSuccess, text);
    }

    /// <summary>The worst finding that names the pod. A server that gave no answer is never "ok".</summary>
    /// <param name="endpoint">The address by which the findings of a Sentinel set name the pod.</param>
    private StatusCell StateOf(string pod, bool hasAnswered, string? endpoint = null)
    {
        var worst = health.Findings.Where(finding => finding.Level != HealthLevel.Ok && NamesThePod(finding))
            .MaxBy(finding => finding.Level);
        if (worst is not null)
            return State($"{Levels.NameOf(worst.Level)} {worst.Message.Code}");
        return State(Levels.NameOf(hasAnswered ? HealthLevel.Ok : HealthLevel.Unknown));

        bool NamesThePod(Finding finding) => finding.Subjects.Contains(pod)
            || finding.Message.Where.Split(' ').Any(word => word == pod || word == endpoint);
    }

    /// <summary>Where a pod runs, what it runs, and since when.</summary>
    /// <param name="version">The version of a server that doesn't answer INFO.</param>
    private IEnumerable<StatusCell> DetailsOf(string pod, string? version = null)
    {
        var observed = _pods.GetValueOrDefault(pod);
        var zone = observation.Nodes.FirstOrDefault(node => node.Name == observed?.Node)?.Zone;
        if (InfoOf(pod) is { } info)
            version = ServerVersion.FullTextOf(info);
        StatusCell[] cells =
        [
            Word("node", observed?.Node), Word("zone", zone), Word("version", version) with { IsUsuallyUniform = true },
            Age("age", observed?.CreatedAt, observation.Time) with { Key = "createdAt" },
        ];
        return cells.Select(cell => cell with { IsDetail = true, IsHiddenIfEmpty = true });
    }

    private StatusCell MasterSinceOf(string pod, string role = "master")
    {
        var since = _pods.GetValueOrDefault(pod)?.Agent?.Health?.MasterSince;
        return Age($"{role} since", since, observation.Time) with { Key = $"{role}Since", IsHiddenIfEmpty = true };
    }

    /// <summary>The memory that a server compares with its maxmemory, that limit, and their ratio.</summary>
    private static StatusCell[] MemoryOf(InfoText? info)
    {
        var used = info?.CountedMemory;
        long? limit = info?.Number("maxmemory") is long bytes and > 0 ? bytes : null;
        return
        [
            Bytes("memory", used), Bytes("maxmemory", limit) with { Key = "maxMemoryBytes", IsUsuallyUniform = true },
            Percent("fill", 100.0 * used / limit),
        ];
    }

    private InfoText? InfoOf(string pod) => _pods.GetValueOrDefault(pod)?.ReadInfo();

    private static StatusCell RoleOf(bool? isMaster) =>
        Word("role", isMaster switch { true => "master", false => "replica", _ => null });

    /// <summary>The two servers aren't asked at the same moment, so the replica may seem to be ahead.</summary>
    private static long? Lag(long? masterOffset, long? replicaOffset) =>
        (masterOffset - replicaOffset) is { } lag ? Math.Max(0, lag) : null;

    /// <summary>
    /// The number of changes that a server is behind the leader; null if a zxid is unknown. Changes before the last
    /// election don't count, because a follower reports its zxid of the previous epoch until the next change.
    /// </summary>
    private static long? ChangesBehind(long? leaderZxid, long? serverZxid)
    {
        if (leaderZxid is not { } leader || serverZxid is not { } server)
            return null;
        var startOfEpoch = leader >> CounterBits << CounterBits;
        return Math.Max(0, leader - Math.Max(startOfEpoch, server));
    }

    private static long? ZxidOf(string answer) => FourLetterWord.Find(answer, "Zxid: 0x") is { } text
        && long.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var zxid)
            ? zxid : null;

    private static long? NumberIn(string answer, string name) =>
        long.TryParse(FourLetterWord.Find(answer, name), CultureInfo.InvariantCulture, out var number)
            ? number : null;
}
