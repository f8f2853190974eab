using System.Collections.Concurrent;
using k8s.Models;
using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Admin.Zookeeper;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Health;

/// <summary>Asks the servers of one observation.</summary>
/// <param name="objects">The reader that has read the pods and their Secrets.</param>
internal sealed class ServerReader(IMemberConnector connector, ObjectReader objects, TimeProvider time)
{
    /// <summary>The limit for opening a tunnel, and for an answer. A server that works answers at once.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>The connector's own attempts and its call to the agent must end first.</summary>
    private static readonly TimeSpan s_connectTimeout = (NodeAwareConnector.Attempts + 1) * Timeout + Timeouts.Read;

    public Task<ObservedTopology> ReadAsync(TopologyLogin topology, CancellationToken cancellationToken)
    {
        var secure = connector;
        if (topology.CaSecret is { } name)
        {
            var files = objects.Find<V1Secret>(name)?.Strings() ?? [];
            secure = new SecureConnector(connector, TlsSettings.FromSecret(files));
        }

        var login = topology.AccessWith(objects.Find<V1Secret>(topology.PasswordSecret ?? ""));
        var access = login with { ConnectTimeout = s_connectTimeout, CommandTimeout = Timeout };
        return topology.Spec switch
        {
            ClusterSpec cluster => ReadClusterAsync(cluster, topology.GrownCluster, secure, access, cancellationToken),
            DeclaredSet set => ReadSetAsync(set, secure, access, cancellationToken),
            PoolSpec pool => ReadPoolAsync(pool, access, cancellationToken),
            EnsembleSpec ensemble => ReadEnsembleAsync(ensemble, cancellationToken),
            _ => throw new ArgumentOutOfRangeException(nameof(topology)),
        };
    }

    private static async Task<ObservedTopology> ReadClusterAsync(
        ClusterSpec cluster, ClusterSpec? grown, IMemberConnector secure, ClusterAccess access,
        CancellationToken cancellationToken)
    {
        await using var connections = new ClusterConnections(secure, access);
        var views = await connections.ObserveAsync(cluster.Desired, cancellationToken);
        // New members only count after they have joined. Until then, each reports that its own cluster is down.
        if (grown is not null && views.HasGrownTo(grown.Members.Length))
            views = await connections.ObserveAsync(grown.Desired, cancellationToken);
        return new ObservedTopology.RedisCluster(cluster.Name, views) { NodeTimeoutMs = cluster.NodeTimeoutMs };
    }

    private static async Task<ObservedTopology> ReadSetAsync(
        DeclaredSet set, IMemberConnector secure, ClusterAccess access, CancellationToken cancellationToken)
    {
        var names = set.Members.Concat(set.Sentinels)
            .DistinctBy(member => member.Endpoint).ToDictionary(member => member.Endpoint, member => member.Name);
        // A pod's host name begins with the pod's name. A server that is only known by its IP can't be reached from
        // here.
        var named = new NamedConnector(secure, names, (host, _) => Task.FromResult(
            char.IsAsciiDigit(host[0]) ? null : (string?)host.Split('.')[0]));
        await using var servers = new ClusterConnections(named, access);
        await using var sentinels = new ClusterConnections(named, access);
        var views = await SentinelSetReader.ReadAsync(
            new SentinelNodes(servers, sentinels), set.MasterName, set.Members, set.Sentinels, cancellationToken);
        return new ObservedTopology.SentinelSet(set, views);
    }

    private async Task<ObservedTopology> ReadPoolAsync(
        PoolSpec pool, ClusterAccess access, CancellationToken cancellationToken)
    {
        await using var masters = new ShardMasters(connector, access, pool.Members);
        await using var nodes = new ClusterConnections(masters, access);
        var members = pool.Ring.Servers
            .Select((shard, index) => new Member(shard.Name, index, 0, shard.Host, shard.Port));
        // Each shard stores the whole ring, so equal texts are only parsed and kept once.
        var fences = new ConcurrentDictionary<string, RingFence?>();
        var answers = await Concurrently.SelectAsync(
            members, member => AskShardAsync(nodes, pool.Ring.Name, member, fences, cancellationToken));
        return new ObservedTopology.Pool(pool, [.. answers]);
    }

    /// <summary>A server that loads its data answers INFO, but can't say whether its ring is closed.</summary>
    internal static async Task<ShardAnswer> AskShardAsync(
        INodes nodes, string ring, Member shard, ConcurrentDictionary<string, RingFence?> fences,
        CancellationToken cancellationToken)
    {
        var answer = new ShardAnswer(shard.Name);
        try
        {
            var replies = await nodes.SendAsync(
                shard, [RespCommand.Create("INFO"), ServerMarker.Fence.Read], default, cancellationToken);
            if (replies.Any(reply => reply.IsError))
                return answer with { Failure = replies.First(reply => reply.IsError).Text };
            var fence = fences.GetOrAdd(
                ServerMarker.TextOf(replies[1]), text => RingFenceText.Read(ring, text).OrFail("its stored ring"));
            return answer with { Info = InfoText.Parse(replies[0].Text), Fence = fence };
        }
        catch (Exception lost) when (lost.IsRequestFailure())
        {
            return answer with { Failure = lost.Message };
        }
    }

    private async Task<ObservedTopology> ReadEnsembleAsync(EnsembleSpec ensemble, CancellationToken cancellationToken)
    {
        // Reading needs no password.
        var access = new EnsembleAccess(connector, "", s_connectTimeout, time);
        var view = await new EnsembleResizer(access, ensemble.Where).LookAsync(ensemble.Servers, cancellationToken);
        var servers = ensemble.Servers.Concat(view.Configuration?.Servers ?? []).DistinctBy(server => server.Id);
        var answers = await Concurrently.SelectAsync(servers, async server =>
        {
            var texts = await Task.WhenAll(
                access.AskAsync(server, "srvr", cancellationToken), access.AskAsync(server, "mntr", cancellationToken));

            // Without its role, a server that has timed out would seem to have no leader.
            var text = texts[0] == "" ? "" : string.Concat(texts);
            return new EnsembleAnswer(server, FourLetterWord.RoleOf(texts[0]), text);
        });
        return new ObservedTopology.Ensemble(ensemble, view.Configuration, [.. answers], view.Split);
    }
}
