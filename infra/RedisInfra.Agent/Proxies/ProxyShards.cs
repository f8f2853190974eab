using System.Collections.Concurrent;
using RedisInfra.Admin.Resp;
using RedisInfra.Admin.Ring;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Proxies;
using RedisInfra.Model.Ring;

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

    private readonly ConcurrentDictionary<string, RespConnection> _links = [];
    private readonly SemaphoreSlim _asking = new(AtOnce), _following = new(1);
    private int _turn;

    private static Login Login => new(PodLayout.ProxyUser, AccessFolder.Now.Read("proxy"));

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
        while (true)
        {
            await Task.Delay(s_sentinels is [] ? Timeout.InfiniteTimeSpan : s_followEvery);
            if (pools != processes.State.Pools)
                shards = Replicated([.. _declared, .. (pools = processes.State.Pools) ?? []]);
            await LookAsync(shards);
        }
    }

    /// <summary>The name of such a shard has no dot, so nutcracker looks it up in the file with the masters.</summary>
    private static bool HasReplicas(RingServer shard) => !shard.Host.Contains('.');

    private static List<string> Replicated(IEnumerable<ProxyPool> pools) =>
        [.. pools.SelectMany(pool => pool.Shards()).Where(HasReplicas).Select(shard => shard.Host).Distinct()];

    /// <summary>Asks one Sentinel of each shard, and all of them if that one has news.</summary>
    private async Task LookAsync(IEnumerable<string> shards)
    {
        if (shards.ToList() is not [_, ..] list)
            return;
        await _following.WaitAsync();
        try
        {
            var first = s_sentinels[_turn = (_turn + 1) % s_sentinels.Length];
            await Task.WhenAll(list.Select(async shard =>
            {
                if (_masters.TryGetValue(shard, out var known) && known == await MasterAsync(shard, first))
                    return;
                var answers = await Task.WhenAll(s_sentinels.Select(sentinel => MasterAsync(shard, sentinel)));
                if (ProxyPlanner.MasterBy(answers) is { } master && master != known)
                    Note(shard, master);
            }));
        }
        finally
        {
            _following.Release();
        }
    }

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
    private Task<string?> MasterAsync(string shard, string sentinel) => LimitedAsync(async token =>
    {
        var (key, address) = ($"{shard} {sentinel}", RingServerText.Read($"{sentinel.Replace("*", shard)}:1", out _)!);
        var link = _links.TryRemove(key, out var open) && open.IsOpen ? open
            : await Network.SignInAsync(address.Host, address.Port, Login, token);
        try
        {
            var reply = await link.ExecuteAsync(RespCommand.Of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", shard), token);
            _links[key] = link;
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
