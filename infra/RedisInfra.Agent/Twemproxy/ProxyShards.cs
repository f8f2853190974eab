using System.Collections.Concurrent;
using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>Queries shards for their ring, and the Sentinels of shards with replicas for their master.</summary>
internal sealed class ProxyShards(Pod pod, ProxyProcesses processes)
{
    private const int MaxConcurrentQueries = 32;

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_addressTimeout = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan s_followInterval = TimeSpan.FromSeconds(1);

    /// <summary>"host:port" of each Sentinel, with * in place of the name of its shard.</summary>
    private readonly string[] _sentinelPatterns =
        pod.Variable(PodLayout.ShardSentinels).Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private readonly IReadOnlyList<ProxyPool> _declared = ProxyPool.Parse(pod.ReadMounted(PodLayout.ProxyConfig));
    private readonly ConcurrentDictionary<string, string> _masters = ReadMasters(pod);
    private readonly ShardSentinels _sentinels = new(pod);
    private readonly PinnedMasters _pins = new(pod);
    private readonly SemaphoreSlim _querySlots = new(MaxConcurrentQueries);
    private readonly SemaphoreSlim _followLock = new(1);
    private int _nextSentinel;

    public static Login LoginOf(Pod pod) => new(PodLayout.ProxyUser, pod.Access.Read("proxy"));

    /// <summary>
    /// Reads all pools, each with the ring that its shards allow. Afterwards, the masters of those rings' shards are
    /// known.
    /// </summary>
    public async Task<ProxyPool[]> QueryPoolsAsync()
    {
        await UpdateMastersAsync([.. ReplicatedShards(_declared).Except(_masters.Keys)]);
        var pools = await Task.WhenAll(_declared.Select(pool => QueryPoolAsync(pool.Name)));
        await UpdateMastersAsync([.. ReplicatedShards(pools).Except(ReplicatedShards(_declared))]);
        return pools;
    }

    public async Task<ProxyPool> QueryPoolAsync(string name)
    {
        var pool = _declared.Single(declared => declared.Name == name);
        if (pod.Variable(PodLayout.RingFromFile) is not "")
            return pool;

        // Each shard stores the whole ring, so a copy for each would grow with the square of their number.
        var distinct = new ConcurrentDictionary<string, string>();
        return pool.AllowedBy(await Task.WhenAll(pool.Shards().Select(shard => ReadFenceAsync(shard, distinct))));
    }

    /// <summary>Logs in at each server that isn't RedisInfra's to check, as the proxy does.</summary>
    /// <returns>The servers that can't be used, in the order of the ring.</returns>
    public async Task<IReadOnlyList<UnusableServer>> FindUnusableAsync()
    {
        if (pod.Variable(PodLayout.RingFromFile) is "")
            return [];
        var login = new Login(null, processes.DesiredConfiguration.Access.Passwords[0]);
        var found = await Task.WhenAll(_declared.SelectMany(pool => pool.Shards()).Select(async server =>
            await QueryAsync(deadline => PingAsync(server, login, deadline)) switch
            {
                "" => null,
                var error => new UnusableServer(server.Name, error),
            }));
        return [.. found.OfType<UnusableServer>()];
    }

    /// <summary>The pods of the served shards to which this proxy can't connect.</summary>
    public Task<List<string>> FindUnreachableAsync()
    {
        var arePods = pod.Variable(PodLayout.RingFromFile) is "";
        var shards = arePods ? processes.State.Served().SelectMany(pool => pool.Shards()) : [];
        return ShardConnectionCheck.FindUnreachableAsync(pod, shards.Select(EndPointOf).OfType<DnsEndPoint>());
    }

    /// <summary>Follows the masters of all shards with replicas, for as long as the agent runs.</summary>
    public async Task FollowMastersAsync()
    {
        var switches = new MasterSwitches(pod);
        var interval = _sentinelPatterns is [] ? Timeout.InfiniteTimeSpan : s_followInterval;
        var shards = ReplicatedShards(_declared);
        IReadOnlyList<ProxyPool>? servedPools = null;
        while (true)
        {
            await switches.WaitAsync(shards.SelectMany(SentinelsOf), interval);
            if (servedPools != processes.State.Pools)
            {
                servedPools = processes.State.Pools;
                shards = ReplicatedShards([.. _declared, .. servedPools ?? []]);
            }

            await UpdateMastersAsync(shards);
        }
    }

    /// <summary>
    /// The host name of a shard with replicas has no dot, so that nutcracker looks it up in the file with the masters.
    /// </summary>
    private static bool HasReplicas(RingServer shard) => !shard.Host.Contains('.');

    private static List<string> ReplicatedShards(IEnumerable<ProxyPool> pools) =>
        [.. pools.SelectMany(pool => pool.Shards()).Where(HasReplicas).Select(shard => shard.Host).Distinct()];

    /// <summary>The file has the format of HOSTALIASES: a line "SHARD MASTER" for each shard.</summary>
    private static ConcurrentDictionary<string, string> ReadMasters(Pod pod)
    {
        var text = pod.Files.Read(pod.PathOf(PodLayout.Masters)) ?? "";
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' '));
        return new(lines.ToDictionary(words => words[0], words => words[1]));
    }

    private DnsEndPoint[] SentinelsOf(string shard) => Array.ConvertAll(_sentinelPatterns, pattern =>
    {
        var address = RingServerText.Read($"{pattern.Replace("*", shard)}:1", out _)!;
        return new DnsEndPoint(address.Host, address.Port);
    });

    /// <summary>The address of the shard's server or master; null if its master isn't known.</summary>
    private DnsEndPoint? EndPointOf(RingServer shard)
    {
        var host = HasReplicas(shard) ? _masters.GetValueOrDefault(shard.Host) : shard.Host;
        return host is null ? null : new(host, shard.Port);
    }

    /// <summary>The shard's record of the ring that it allows; null if the shard doesn't answer.</summary>
    /// <param name="distinct">The records that have arrived so far. An equal record replaces this shard's.</param>
    private Task<string?> ReadFenceAsync(RingServer shard, ConcurrentDictionary<string, string> distinct) =>
        QueryAsync(async deadline =>
        {
            if (EndPointOf(shard) is not { } endPoint)
                return null;
            await using var server = await ConnectAsync(endPoint, deadline);
            var fence = ServerMarker.TextOf(await server.ExecuteAsync(ServerMarker.Fence.Read, deadline));
            return distinct.GetOrAdd(fence, fence);
        });

    /// <returns>The server's error; "" if it has none.</returns>
    private async Task<string?> PingAsync(RingServer server, Login login, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await pod.Network.ConnectToRedisAsync(
                new DnsEndPoint(server.Host, server.Port), server.Host, login, tls: null, cancellationToken);
            await connection.ExecuteAsync(RespCommand.Create("PING"), cancellationToken);
            return "";
        }
        catch (RedisErrorException refusal)
        {
            // The rules of the user need not allow this command.
            return refusal.Code == "NOPERM" ? "" : refusal.Error;
        }
    }

    private async Task UpdateMastersAsync(List<string> shards)
    {
        if (shards.Count == 0)
            return;
        await _followLock.WaitAsync();
        try
        {
            _nextSentinel = (_nextSentinel + 1) % _sentinelPatterns.Length;
            await Task.WhenAll(shards.Select(UpdateMasterAsync));
        }
        finally
        {
            _followLock.Release();
        }
    }

    /// <summary>Queries one Sentinel of the shard, and all of them if that Sentinel names another master.</summary>
    private async Task UpdateMasterAsync(string shard)
    {
        var sentinels = SentinelsOf(shard);
        var known = _masters.GetValueOrDefault(shard);
        if (known is not null && _pins.NeedsAddress(shard))
            _pins.Confirm(shard, await QueryAddressAsync(known, sentinels));
        if (known is not null && known == await QueryMasterAsync(shard, sentinels[_nextSentinel]))
            return;
        var answers = await Task.WhenAll(sentinels.Select(sentinel => QueryMasterAsync(shard, sentinel)));
        if (ProxyPlanner.MasterBy(answers) is not { } master || master == known)
            return;
        if (known is not null)
            _pins.Begin(shard, master, await QueryAddressAsync(master, sentinels));
        SaveMaster(shard, master);
        if (known is not null)
            await DisconnectFromAsync(known);
    }

    /// <summary>
    /// Disconnects clients from a former master, because nutcracker would keep using it for as long as the connection
    /// stays open.
    /// </summary>
    private Task DisconnectFromAsync(string formerMaster) => QueryAsync(async deadline =>
    {
        await using var server = await ConnectAsync(new(formerMaster, PodLayout.ServerPort), deadline);
        await server.ExecuteAsync(RespCommand.Create("CLIENT", "KILL", "USER", "default"), deadline);
        return null;
    });

    private void SaveMaster(string shard, string master)
    {
        pod.Log.Write("follow", $"most Sentinels of {shard} name {master}");
        lock (_masters)
        {
            _masters[shard] = master;
            var lines = _masters.Select(entry => $"{entry.Key} {entry.Value}\n");
            pod.Files.Write(pod.PathOf(PodLayout.Masters), string.Concat(lines));
        }
    }

    private Task<string?> QueryMasterAsync(string shard, DnsEndPoint sentinel) =>
        QueryAsync(deadline => _sentinels.QueryMasterAsync(shard, sentinel, deadline));

    /// <summary>The address of a member; null unless the Sentinels' agents know exactly one.</summary>
    private async Task<IPAddress?> QueryAddressAsync(string member, DnsEndPoint[] sentinels)
    {
        var answers = await Task.WhenAll(sentinels.Select(sentinel => Requests.TryAsync(
            pod.Time, s_addressTimeout, deadline => _sentinels.QueryAddressAsync(member, sentinel, deadline))));
        return answers.OfType<IPAddress>().Distinct().ToList() is [var address] ? address : null;
    }

    private Task<IRedisConnection> ConnectAsync(DnsEndPoint server, CancellationToken cancellationToken) =>
        pod.Network.ConnectToRedisAsync(server, server.Host, LoginOf(pod), tls: null, cancellationToken);

    /// <summary>Limits the number of concurrent queries. The timeout begins when the query does.</summary>
    private async Task<string?> QueryAsync(Func<CancellationToken, Task<string?>> query)
    {
        await _querySlots.WaitAsync();
        try
        {
            return await Requests.TryAsync(pod.Time, s_answerTimeout, query);
        }
        finally
        {
            _querySlots.Release();
        }
    }
}
