using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Finds all servers and Sentinels of an installation. It starts at the seeds, and each server that answers names its
/// neighbours: its master, its replicas, its Sentinels, or the other members of its cluster.
/// </summary>
public sealed class InstallationReader
{
    private const int MaxParallelQueries = 16;

    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(15);

    private readonly ServerAccess _access;
    private readonly ServerSeeds _seeds;
    private readonly Dictionary<ServerLocation, Answer> _answers = [];
    private readonly List<Candidate> _candidates = [];

    private InstallationReader(ServerAccess access, ServerSeeds seeds)
    {
        _access = access;
        _seeds = seeds;
    }

    /// <summary>Reads an installation. Servers that are unreachable are part of the result.</summary>
    public static Task<Installation> ReadAsync(
        ServerAccess access, ServerSeeds seeds, CancellationToken cancellationToken) =>
        new InstallationReader(access, seeds).SearchAsync(cancellationToken);

    private async Task<Installation> SearchAsync(CancellationToken cancellationToken)
    {
        // A Service also selects pods that don't run, so its seeds are optional. The pods of our own deployments are
        // required.
        _candidates.AddRange(
            _seeds.Locations.Select(seed => new Candidate(seed.Location, seed.Shard, IsNeeded: _seeds.IsOwn)));
        while (true)
        {
            var batch = UnqueriedCandidates().Take(MaxParallelQueries).ToList();
            if (batch.Count == 0)
                return BuildInstallation();

            var answers = await Task.WhenAll(batch.Select(candidate => QueryAsync(candidate, cancellationToken)));
            foreach (var answer in answers)
            {
                _answers[answer.Candidate.Location] = answer;
                if (!_seeds.IsOwn)
                    _candidates.AddRange(answer.Neighbours.SelectMany(Locate));
            }
        }
    }

    /// <summary>
    /// All candidates, except for Sentinels and members of a cluster that have answered at any of their addresses.
    /// </summary>
    private IEnumerable<Candidate> UnresolvedCandidates() => _candidates.Where(candidate => !HasAnswered(candidate));

    private bool HasAnswered(Candidate candidate)
    {
        // A Sentinel that reaches its own pod through a Service seems to connect from an address of the node.
        if (candidate.SentinelId is { } prefix)
            return _answers.Values.Any(answer => answer.SentinelId.StartsWith(prefix, StringComparison.Ordinal));
        return candidate.Node is { } node && _answers.Values.Any(answer => answer.Server?.Node?.Id == node.Id);
    }

    private IEnumerable<Candidate> UnqueriedCandidates() => UnresolvedCandidates()
        .Where(candidate => !_answers.ContainsKey(candidate.Location))
        .DistinctBy(candidate => candidate.Location);

    /// <summary>Replaces an address by the pods behind it, if there are any.</summary>
    private IEnumerable<Candidate> Locate(Candidate candidate) => _access.Directory.Locate(candidate.Location)
        .DefaultIfEmpty(candidate.Location)
        .Select(location => candidate with { Location = location });

    private Installation BuildInstallation()
    {
        var answers = _answers.Values.Where(answer => answer.Server is not null)
            .DistinctBy(answer => (answer.Server!.Id, answer.Candidate.Shard))
            .ToList();

        var unreachable = new List<UnreachableServer>();
        foreach (var candidates in UnresolvedCandidates().GroupBy(candidate => candidate.Location))
        {
            var answer = _answers[candidates.Key];
            if (answer.Server is null)
                unreachable.Add(new(candidates.Key, answer.Problem, candidates.Any(candidate => candidate.IsNeeded)));
        }

        var newestFence = answers.Select(answer => answer.Fence).OfType<RingFence>().MaxBy(fence => fence.Generation);
        var isOwnPool = _seeds.IsOwn && answers.Count > 0 && answers[0].Candidate.Shard != "";
        var isRingSettled = newestFence is { Other: null };
        if (isOwnPool && !isRingSettled)
            unreachable.Add(new(answers[0].Candidate.Location, "its ring is being formed or changed", IsNeeded: true));

        var ring = _seeds.IsOwn ? newestFence?.Ring : _seeds.Ring;
        return new([.. answers.Select(answer => answer.Server!)], unreachable, ring);
    }

    private async Task<Answer> QueryAsync(Candidate candidate, CancellationToken cancellationToken)
    {
        // An address that a pod reports means nothing on this machine: 127.0.0.1 would be another server here.
        if (candidate.IsNamedByPod && !candidate.Location.IsPod)
        {
            var problem = $"no pod in the namespace {_access.Directory.Namespace} has this address";
            return new(candidate) { Problem = problem };
        }

        try
        {
            await using var connection = await _access.ConnectAsync(candidate.Location, cancellationToken);
            return await ReadServerAsync(candidate, connection, cancellationToken);
        }
        catch (Exception exception) when (exception.IsRequestFailure() || exception is FormatException)
        {
            return new(candidate) { Problem = exception.Message };
        }
    }

    private async Task<Answer> ReadServerAsync(
        Candidate candidate, RespConnection connection, CancellationToken cancellationToken)
    {
        var replies = await Replies.ReadAsync(connection, cancellationToken);
        if (replies.Info.IsError)
            throw new RedisErrorException("INFO", replies.Info.Text);
        var self = ReadConnections(replies.ClientInfo)?.FirstOrDefault();
        var server = new FoundServer(candidate.Location, candidate.Shard, InfoText.Parse(replies.Info.Text))
        {
            Clients = ReadConnections(replies.ClientList)?.Where(client => client.Id != self?.Id).ToList(),
        };

        // A server sees a tunnel's connection come from loopback. A server behind a proxy sees the proxy's address
        // instead.
        var isProxy = candidate.Location.IsPod && self is not null && !IpText.IsLoopback(self.Ip);
        if (isProxy)
            return new(candidate) { Problem = "it is a proxy" };
        if (server.Mode == "sentinel")
            return await ReadSentinelAsync(candidate, server, replies.SentinelMasters, connection, cancellationToken);

        var members = server.Mode == "cluster" ? ClusterNodesText.Parse(replies.ClusterNodes.Text) : [];
        var announced = members.SelectMany(member => new[] { member.Ip, member.Hostname })
            .Concat(server.Info.Replicas.Select(replica => replica.Text("ip")));
        return new(candidate)
        {
            Server = server with
            {
                Node = members.FirstOrDefault(member => member.IsMyself),
                Marker = ServerMarker.TextOf(replies.TakeoverMarker),
                AnnouncedHosts = [.. announced.OfType<string>()],
            },
            Fence = RingFenceText.Read("", ServerMarker.TextOf(replies.FenceMarker)).OrFail("its stored ring"),
            Neighbours = members.IsEmpty
                ? ReplicationNeighbours(candidate, server.Info, server.Clients ?? [])
                : ClusterNeighbours(candidate, members),
        };
    }

    private async Task<Answer> ReadSentinelAsync(
        Candidate candidate, FoundServer server, RespValue masters, RespConnection connection,
        CancellationToken cancellationToken)
    {
        var names = masters.Items.Select(master => master.Field("name").Text).ToList();
        var index = names.Count == 1 && _seeds.MasterName is null ? 0 : names.IndexOf(_seeds.MasterName!);
        if (index < 0)
        {
            var watched = string.Join(", ", names.DefaultIfEmpty("no master"));
            return new(candidate) { Problem = $"it watches {watched}; see takeover.masterName" };
        }

        var name = names[index];
        var replies = await connection.ExecuteManyAsync(
            [Create("SENTINEL", "SLAVES", name), Create("SENTINEL", "SENTINELS", name), Create("SENTINEL", "MYID")],
            cancellationToken);
        var others = replies[0].Items.Concat(replies[1].Items).Select(entry => Neighbour(entry, isNeeded: false));
        List<Candidate> neighbours = [Neighbour(masters.Items[index], isNeeded: true), .. others];
        var announced = neighbours.Select(neighbour => neighbour.Location.Host);
        return new(candidate)
        {
            Server = server with { Watches = name, AnnouncedHosts = [.. announced] },
            SentinelId = replies[2].IsError ? "" : replies[2].Text,
            Neighbours = neighbours,
        };

        Candidate Neighbour(RespValue entry, bool isNeeded) =>
            candidate.Neighbour(entry.Field("ip").Text, entry.Field("port").Integer, isNeeded);
    }

    private static List<Candidate> ClusterNeighbours(Candidate candidate, IEnumerable<NodeRecord> members)
    {
        var neighbours = new List<Candidate>();
        foreach (var member in members.Where(member => member is { IsMyself: false, IsHandshake: false, Ip: not "" }))
        {
            // A certificate usually has the names of servers, and not their IPs.
            var name = member.Hostname ?? member.Ip;
            var host = candidate.Location.IsPod ? member.Ip : name;
            neighbours.Add(candidate.Neighbour(host, member.Port, isNeeded: member.HasSlots) with { Node = member });
        }

        return neighbours;
    }

    /// <summary>A server's master, its replicas, and the Sentinels among its clients.</summary>
    private static List<Candidate> ReplicationNeighbours(
        Candidate candidate, InfoText info, IEnumerable<ClientConnection> clients)
    {
        var neighbours = new List<Candidate>();
        if (info.Text("master_host") is { Length: > 0 } master)
            neighbours.Add(candidate.Neighbour(master, info.Number("master_port"), isNeeded: true));
        foreach (var replica in info.Replicas)
            neighbours.Add(candidate.Neighbour(replica.Text("ip"), replica.Number("port")));
        if (candidate.Shard != "")
            return neighbours;

        // A Sentinel in the same pod may connect to loopback.
        foreach (var client in clients.Where(client => client.SentinelId is not null && !IpText.IsLoopback(client.Ip)))
        {
            var sentinel = candidate.Neighbour(client.Ip, PodLayout.SentinelPort);
            neighbours.Add(sentinel with { SentinelId = client.SentinelId });
        }

        return neighbours;
    }

    /// <summary>Reads the reply to CLIENT LIST or CLIENT INFO; null if the server blocks the command.</summary>
    private static IEnumerable<ClientConnection>? ReadConnections(RespValue reply) =>
        reply.IsError ? null : TargetServers.ParseClients(reply).Select(ClientConnection.From);

    /// <summary>
    /// The replies that identify the kind of a server. Every kind of server answers some of the commands with an error.
    /// </summary>
    private sealed record Replies(
        RespValue Info, RespValue ClientInfo, RespValue ClusterNodes, RespValue SentinelMasters,
        RespValue TakeoverMarker, RespValue FenceMarker, RespValue ClientList)
    {
        public static async Task<Replies> ReadAsync(RespConnection connection, CancellationToken cancellationToken)
        {
            RespCommand[] commands =
            [
                Create("INFO", "all"),
                Create("CLIENT", "INFO"),
                Create("CLUSTER", "NODES"),
                Create("SENTINEL", "MASTERS"),
                ServerMarker.Takeover.Read,
                ServerMarker.Fence.Read,
                Create("CLIENT", "LIST"),
            ];
            var replies = await connection.ExecuteManyAsync(commands, s_replyTimeout, cancellationToken);
            return new(replies[0], replies[1], replies[2], replies[3], replies[4], replies[5], replies[6]);
        }
    }

    /// <summary>A location at which a server should be.</summary>
    /// <param name="IsNeeded">Whether keys may be missed if the server is unreachable.</param>
    /// <param name="IsNamedByPod">Whether a server in a pod has reported this location.</param>
    private sealed record Candidate(ServerLocation Location, string Shard, bool IsNeeded, bool IsNamedByPod = false)
    {
        /// <summary>The line of CLUSTER NODES that has named the location; null outside of a cluster.</summary>
        public NodeRecord? Node { get; init; }

        /// <summary>The beginning of a Sentinel's ID, if the location is a guess from its connection.</summary>
        public string? SentinelId { get; init; }

        public Candidate Neighbour(string host, long port, bool isNeeded = false) =>
            new(new(host, (int)port), Shard, isNeeded, IsNamedByPod: Location.IsPod);
    }

    private sealed record Answer(Candidate Candidate)
    {
        /// <summary>Null if no usable server has answered. <see cref="Problem"/> then says why.</summary>
        public FoundServer? Server { get; init; }

        public string Problem { get; init; } = "";

        /// <summary>The reply to SENTINEL MYID; "" for a server.</summary>
        public string SentinelId { get; init; } = "";

        public RingFence? Fence { get; init; }

        public IReadOnlyList<Candidate> Neighbours { get; init; } = [];
    }
}
