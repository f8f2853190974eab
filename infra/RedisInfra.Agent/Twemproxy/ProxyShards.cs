using System.Collections.Concurrent;
using RedisInfra.Admin.Resp;
using RedisInfra.Admin.Twemproxy;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Twemproxy.Proxies;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Agent;

/// <summary>Asks shards for their ring, and the Sentinels of shards with replicas for their master.</summary>
internal sealed class ProxyShards(ProxyProcesses processes)
{
    private const int AtOnce = 32;

    private static readonly string s_masters = Pod.PathOf(PodLayout.Masters);
    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(2), s_followEvery = TimeSpan.FromSeconds(1);

    /// <summary>"host:port" of each Sentinel, with * for its shard.</summary>
    private static readonly string[] s_sentinels =
        Pod.Variable(PodLayout.ShardSentinels).Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private readonly IReadOnlyList<ProxyPool> _declared =
        ProxyPool.Parse(File.ReadAllText(Pod.PathOf(PodLayout.ProxyConfig)));

    private readonly ConcurrentDictionary<string, string> _masters = new(
        (Pod.Read(s_masters) ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' '))
        .ToDictionary(words => words[0], words => words[1]));

    private readonly ConcurrentDictionary<(string Host, int Port), RespConnection> _links = [];
    private readonly SemaphoreSlim _asking = new(AtOnce), _following = new(1);
    private int _turn;

    public static Login Login => new(PodLayout.ProxyUser, AccessFolder.Now.Read("proxy"));

    /// <summary>All pools as their shards allow them. The masters of these rings are known afterwards.</summary>
    public async Task<ProxyPool[]> AskAsync()
    {
        await LookAsync(Replicated(_declared).Except(_masters.Keys));
        var pools = await Task.WhenAll(_declared.Select(pool => AskAsync(pool.Name)));
        await LookAsync(Replicated(pools).Except(Replicated(_declared)));
        return pools;
    }

    public async Task<ProxyPool> AskAsync(string name)
    {
        var pool = _declared.Single(one => one.Name == name);
        return pool.AllowedBy(await Task.WhenAll(pool.Shards().Select(shard => LimitedAsync(async token =>
        {
            if ((HasReplicas(shard) ? _masters.GetValueOrDefault(shard.Host) : shard.Host) is not { } host)
                return null;
            await using var server = await Network.SignInAsync(host, shard.Port, Login, token);
            return ServerNote.TextOf(await server.ExecuteAsync(ServerNote.Fence.Read, token));
        }))));
    }

    public async Task FollowAsync()
    {
        var (pools, shards) = ((IReadOnlyList<ProxyPool>?)null, Replicated(_declared));
        var switches = new MasterSwitches();
        while (true)
        {
            await switches.WaitAsync(
                shards.SelectMany(SentinelsOf), s_sentinels is [] ? Timeout.InfiniteTimeSpan : s_followEvery);
            if (pools != processes.State.Pools)
                shards = Replicated([.. _declared, .. (pools = processes.State.Pools) ?? []]);
            await LookAsync(shards);
        }
    }

    /// <summary>The name of such a shard has no dot, so nutcracker looks it up in the file with the masters.</summary>
    private static bool HasReplicas(RingServer shard) => !shard.Host.Contains('.');

    private static List<string> Replicated(IEnumerable<ProxyPool> pools) =>
        [.. pools.SelectMany(pool => pool.Shards()).Where(HasReplicas).Select(shard => shard.Host).Distinct()];

    private static (string Host, int Port)[] SentinelsOf(string shard) =>
    [
        .. from sentinel in s_sentinels
           let address = RingServerText.Read($"{sentinel.Replace("*", shard)}:1", out _)!
           select (address.Host, address.Port),
    ];

    /// <summary>Asks one Sentinel of each shard, and all of them if that one has news.</summary>
    private async Task LookAsync(IEnumerable<string> shards)
    {
        if (shards.ToList() is not [_, ..] list)
            return;
        await _following.WaitAsync();
        try
        {
            _turn = (_turn + 1) % s_sentinels.Length;
            await Task.WhenAll(list.Select(async shard =>
            {
                var sentinels = SentinelsOf(shard);
                if (_masters.TryGetValue(shard, out var known) && known == await MasterAsync(shard, sentinels[_turn]))
                    return;
                var answers = await Task.WhenAll(sentinels.Select(sentinel => MasterAsync(shard, sentinel)));
                if (ProxyPlanner.MasterBy(answers) is not { } master || master == known)
                    return;
                Note(shard, master);
                if (known is not null)
                    await LeaveAsync(known);
            }));
        }
        finally
        {
            _following.Release();
        }
    }

    /// <summary>nutcracker would stay with a former master for as long as that keeps the connection open.</summary>
    private Task<string?> LeaveAsync(string former) => LimitedAsync(async token =>
    {
        await using var server = await Network.SignInAsync(former, PodLayout.ServerPort, Login, token);
        await server.ExecuteAsync(token, "CLIENT", "KILL", "USER", "default");
        return null;
    });

    private void Note(string shard, string master)
    {
        Log.Write("follow", $"most Sentinels of {shard} name {master}");
        lock (_masters)
        {
            _masters[shard] = master;
            Pod.Write(s_masters, string.Concat(_masters.Select(one => $"{one.Key} {one.Value}\n")));
        }
    }

    /// <summary>The connection is kept open, unless it fails.</summary>
    private Task<string?> MasterAsync(string shard, (string Host, int Port) sentinel) => LimitedAsync(async token =>
    {
        var link = _links.TryRemove(sentinel, out var open) && open.IsOpen ? open
            : await Network.SignInAsync(sentinel.Host, sentinel.Port, Login, token);
        try
        {
            var reply = await link.ExecuteAsync(RespCommand.Of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", shard), token);
            _links[sentinel] = link;
            return reply.Items is [var host, _] ? host.Text : null;
        }
        catch
        {
            await link.DisposeAsync();
            throw;
        }
    });

    private async Task<string?> LimitedAsync(Func<CancellationToken, Task<string?>> ask)
    {
        await _asking.WaitAsync();
        try
        {
            return await Network.OrNullAsync(s_answerWithin, ask);
        }
        finally
        {
            _asking.Release();
        }
    }
}
