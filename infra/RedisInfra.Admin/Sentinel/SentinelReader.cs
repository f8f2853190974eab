using System.Collections.Immutable;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Sentinel;

/// <summary>Observes a set from any of its Sentinels, which know the others and the servers. Changes nothing.</summary>
public static class SentinelReader
{
    private const int MostSentinels = 64;

    /// <summary>Reads the state of all Sentinels and servers.</summary>
    /// <param name="nodes">Connections.</param>
    /// <param name="seeds">Sentinels as "host:port"; one that answers is enough.</param>
    /// <param name="name">The Sentinels' name for the master.</param>
    /// <param name="cancellationToken">Cancels reading.</param>
    public static async Task<ObservedSet> ReadAsync(
        SentinelNodes nodes, IReadOnlyList<string> seeds, string name, CancellationToken cancellationToken)
    {
        var found = new Dictionary<string, ObservedSentinel>(StringComparer.Ordinal);
        IReadOnlyList<string> next = [.. seeds];
        while (next.Count > 0 && found.Count < MostSentinels)
        {
            foreach (var one in await Task.WhenAll(
                next.Select(endpoint => ReadSentinelAsync(nodes, endpoint, name, cancellationToken))))
            {
                found[one.Endpoint] = one;
            }

            var ids = found.Values.Where(one => one.Problem is null).Select(one => one.Id).ToHashSet();
            next =
            [
                .. found.Values.SelectMany(one => one.Sentinels).Where(one => !ids.Contains(one.Id))
                    .Select(one => one.Endpoint).Distinct().Where(endpoint => !found.ContainsKey(endpoint)),
            ];
        }
        var sentinels = found.Values.Where(one => one.Problem is not null)
            .Concat(found.Values.Where(one => one.Problem is null).DistinctBy(one => one.Id))
            .OrderBy(one => one.Endpoint, StringComparer.Ordinal).ToImmutableArray();
        var endpoints = sentinels.Where(one => one.Master.Length > 0)
            .SelectMany(one => one.Replicas.Select(replica => replica.Endpoint).Prepend(one.Master)).Distinct();
        var servers = await Task.WhenAll(endpoints.Order(StringComparer.Ordinal)
            .Select(endpoint => ReadServerAsync(nodes, endpoint, cancellationToken)));
        return new ObservedSet(name, sentinels, [.. servers]);
    }

    /// <summary>Reads the state of one Sentinel, or the reason why it can't be read.</summary>
    public static async Task<ObservedSentinel> ReadSentinelAsync(
        SentinelNodes nodes, string endpoint, string name, CancellationToken cancellationToken)
    {
        Task<RespValue> Ask(params string[] words) => nodes.AskSentinelAsync(endpoint, cancellationToken, words);
        var one = new ObservedSentinel(endpoint);
        try
        {
            one = one with { Id = (await Ask("SENTINEL", "MYID")).Text };
            var masters = (await Ask("SENTINEL", "MASTERS")).Items.Select(SentinelReplies.Fields);
            var master = masters.FirstOrDefault(fields => fields.GetValueOrDefault("name") == name);
            if (master is null)
                return one;
            return one with
            {
                IsWatching = true,
                Master = SentinelReplies.Endpoint(master),
                MasterFlags = SentinelReplies.Flags(master),
                Quorum = int.TryParse(master.GetValueOrDefault("quorum"), out var quorum) ? quorum : 0,
                Settings = SentinelReplies.Settings(master),
                Sentinels = SentinelReplies.Known(await Ask("SENTINEL", "SENTINELS", name)),
                Replicas = SentinelReplies.Known(await Ask("SENTINEL", "REPLICAS", name)),
                QuorumProblem = await QuorumAsync(Ask, name),
            };
        }
        catch (RedisErrorException error)
            when (error.Error.Contains("unknown command", StringComparison.OrdinalIgnoreCase))
        {
            return new ObservedSentinel(endpoint) { Problem = "it is a Redis server, not a Sentinel" };
        }
        catch (Exception failed) when (failed.IsRequestFailure())
        {
            return new ObservedSentinel(endpoint)
            {
                Problem = failed.Message,
                IsDenied = SentinelReplies.IsDenied(failed),
            };
        }
    }

    /// <summary>Reads the state of one server, or the reason why it can't be read.</summary>
    public static async Task<ObservedServer> ReadServerAsync(
        SentinelNodes nodes, string endpoint, CancellationToken cancellationToken)
    {
        try
        {
            var reply = await nodes.AskServerAsync(endpoint, cancellationToken, "INFO");
            return SentinelReplies.Server(endpoint, InfoText.Parse(reply.Text));
        }
        catch (Exception failed) when (failed.IsRequestFailure())
        {
            return new ObservedServer(endpoint)
            {
                Problem = failed.Message,
                IsDenied = SentinelReplies.IsDenied(failed),
            };
        }
    }

    private static async Task<string?> QuorumAsync(Func<string[], Task<RespValue>> ask, string name)
    {
        try
        {
            await ask(["SENTINEL", "CKQUORUM", name]);
            return null;
        }
        catch (RedisErrorException error)
        {
            return error.Error;
        }
    }
}
