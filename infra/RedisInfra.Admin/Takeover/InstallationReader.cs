using System.Net;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>Finds all servers and Sentinels of an installation: each that answers names its neighbours.</summary>
public sealed class InstallationReader
{
    private const int AtOnce = 16;

    private static readonly TimeSpan s_answerTime = TimeSpan.FromSeconds(15);

    private readonly ServerAccess _access;
    private readonly ServerSeeds _seeds;
    private readonly Dictionary<ServerLocation, Answer> _answers = [];
    private readonly List<Lead> _leads = [];

    private InstallationReader(ServerAccess access, ServerSeeds seeds) => (_access, _seeds) = (access, seeds);

    /// <summary>Reads it. A server that doesn't answer is part of the result.</summary>
    public static async Task<Installation> ReadAsync(ServerAccess access, ServerSeeds seeds, CancellationToken token)
    {
        var reader = new InstallationReader(access, seeds);
        // A Service also selects pods that don't run, but all of our own pods are expected.
        reader._leads.AddRange(seeds.Places.Select(seed => new Lead(seed.Place, seed.Shard, seeds.IsOwn)));
        while (reader.Unasked().Take(AtOnce).ToList() is [_, ..] next)
        {
            foreach (var answer in await Task.WhenAll(next.Select(lead => reader.AskAsync(lead, token))))
            {
                reader._answers[answer.Lead.Place] = answer;
                reader._leads.AddRange(seeds.IsOwn ? [] : answer.Neighbours.SelectMany(reader.Locate));
            }
        }

        return reader.Result();
    }

    private IEnumerable<Lead> Open() => _leads.Where(lead =>
        lead.Node is null || !_answers.Values.Any(answer => answer.Server?.Node?.Id == lead.Node.Id));

    private IEnumerable<Lead> Unasked() =>
        Open().Where(lead => !_answers.ContainsKey(lead.Place)).DistinctBy(lead => lead.Place);

    private IEnumerable<Lead> Locate(Lead lead) =>
        _access.Directory.Locate(lead.Place).DefaultIfEmpty(lead.Place).Select(place => lead with { Place = place });

    private Installation Result()
    {
        var answers = _answers.Values.Where(answer => answer.Server is not null)
            .DistinctBy(answer => (answer.Server!.Id, answer.Lead.Shard)).ToList();
        List<UnreachableServer> silent =
        [
            .. from lead in Open()
               group lead by lead.Place into same
               where _answers[same.Key].Server is null
               select new UnreachableServer(same.Key, _answers[same.Key].Why, same.Any(lead => lead.IsNeeded)),
        ];
        var fence = answers.Select(answer => answer.Fence).OfType<RingFence>().MaxBy(one => one.Generation);
        if (_seeds.IsOwn && answers is [{ Lead.Shard: not "" } first, ..] && fence is not { Other: null })
            silent.Add(new(first.Lead.Place, "its ring is being formed or changed", IsNeeded: true));
        return new([.. answers.Select(answer => answer.Server!)], silent, _seeds.IsOwn ? fence?.Ring : _seeds.Ring);
    }

    private async Task<Answer> AskAsync(Lead lead, CancellationToken token)
    {
        // An address that a pod names means nothing on this machine: 127.0.0.1 would be another server here.
        if (lead.IsFromPod && !lead.Place.IsPod)
            return new(lead) { Why = $"no pod in the namespace {_access.Directory.Namespace} has this address" };
        try
        {
            await using var connection = await _access.ConnectAsync(lead.Place, token);
            RespCommand[] questions =
            [
                Create("INFO", "all"), Create("CLIENT", "INFO"), Create("CLUSTER", "NODES"), Create("SENTINEL", "MASTERS"),
                ServerMarker.Takeover.Read, ServerMarker.Fence.Read, Create("PUBSUB", "NUMSUB", "__sentinel__:hello"),
            ];
            var replies = await connection.ExecuteManyAsync(questions, s_answerTime, token);
            var server = new FoundServer(
                lead.Place, lead.Shard, InfoText.Parse(replies[0].IsError
                    ? throw new RedisErrorException("INFO", replies[0].Text) : replies[0].Text));
            // A tunnel ends at loopback. The server behind a proxy sees the address of the proxy.
            if (lead.Place.IsPod && AddressesIn(replies[1].Text).Any(address => !IPAddress.IsLoopback(address)))
                return new(lead) { Why = "it is a proxy" };
            if (server.Mode == "sentinel")
                return await OfSentinelAsync(lead, server, replies[3], connection, token);
            var nodes = server.Mode == "cluster" ? ClusterNodesText.Parse(replies[2].Text) : [];
            var clients = replies[6].Items is [_, { Integer: > 0 }] && lead.Shard == ""
                ? (await connection.ExecuteManyAsync([Create("CLIENT", "LIST", "TYPE", "pubsub")], token))[0].Text : "";
            return new(lead)
            {
                Server = server with
                {
                    Node = nodes.FirstOrDefault(node => node.IsMyself),
                    Marker = ServerMarker.TextOf(replies[4]),
                },
                Fence = RingFenceText.Read("", ServerMarker.TextOf(replies[5])),
                Neighbours = [.. nodes is [] ? OfReplication(lead, server.Info, clients) : OfCluster(lead, nodes)],
            };
        }
        catch (Exception exception) when (exception.IsRequestFailure() || exception is FormatException)
        {
            return new(lead) { Why = exception.Message };
        }
    }

    private async Task<Answer> OfSentinelAsync(
        Lead lead, FoundServer server, RespValue masters, RespConnection connection, CancellationToken token)
    {
        var names = masters.Items.Select(master => master.Field("name").Text).ToList();
        var at = names.Count == 1 && _seeds.MasterName is null ? 0 : names.IndexOf(_seeds.MasterName!);
        if (at < 0)
        {
            return new(lead)
            {
                Why = $"it watches {string.Join(", ", names.DefaultIfEmpty("no master"))}; see takeOver.masterName",
            };
        }

        var lists = await connection.ExecuteManyAsync(
            [Create("SENTINEL", "SLAVES", names[at]), Create("SENTINEL", "SENTINELS", names[at])], token);
        return new(lead)
        {
            Server = server with { Watches = names[at] },
            Neighbours =
            [
                .. lists.SelectMany(list => list.Items).Prepend(masters.Items[at]).Select((one, i) =>
                    lead.To(one.Field("ip").Text, one.Field("port").Integer, isNeeded: i == 0)),
            ],
        };
    }

    private static IEnumerable<Lead> OfCluster(Lead lead, IEnumerable<NodeRecord> nodes) =>
        from node in nodes
        where !node.IsMyself && !node.IsHandshake && node.Ip != ""
        // A certificate usually has the names of servers, and not their IPs.
        let host = lead.Place.IsPod ? node.Ip : node.Hostname ?? node.Ip
        select lead.To(host, node.Port, isNeeded: !node.Slots.IsEmpty) with { Node = node };

    private static IEnumerable<Lead> OfReplication(Lead lead, InfoText info, string subscribers) =>
    [
        .. info.Text("master_host") is { Length: > 0 } master
            ? [lead.To(master, info.Number("master_port"), isNeeded: true)] : Array.Empty<Lead>(),
        .. info.Replicas.Select(replica => lead.To(replica.Text("ip"), replica.Number("port"))),
        .. subscribers.Split('\n').Where(line => line.Contains(" name=sentinel-")).SelectMany(AddressesIn)
            // A Sentinel in the same pod may connect to loopback.
            .Where(address => !IPAddress.IsLoopback(address))
            .Select(address => lead.To($"{address}", PodLayout.SentinelPort)),
    ];

    /// <summary>The address of the client in a line of CLIENT LIST.</summary>
    private static IEnumerable<IPAddress> AddressesIn(string line) =>
        from field in line.Split(' ')
        where field.StartsWith("addr=", StringComparison.Ordinal)
        let address = IPEndPoint.TryParse(field["addr=".Length..], out var endpoint) ? endpoint.Address : null
        where address is not null
        select address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    /// <summary>A place at which a server should be.</summary>
    private sealed record Lead(ServerLocation Place, string Shard, bool IsNeeded, bool IsFromPod = false)
    {
        public NodeRecord? Node { get; init; }

        public Lead To(string host, long port, bool isNeeded = false) =>
            new(new(host, (int)port), Shard, isNeeded, Place.IsPod);
    }

    private sealed record Answer(Lead Lead)
    {
        public FoundServer? Server { get; init; }

        public string Why { get; init; } = "";

        public RingFence? Fence { get; init; }

        public IReadOnlyList<Lead> Neighbours { get; init; } = [];
    }
}
