using System.Collections.Immutable;
using RedisInfra.Model.Sentinel;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Sentinel;

/// <summary>Reads single Sentinels and servers. Changes nothing.</summary>
internal static class SentinelReader
{
    /// <summary>Reads the state of one Sentinel, or the reason why it can't be read.</summary>
    public static async Task<ObservedSentinel> ReadSentinelAsync(
        SentinelNodes nodes, string endpoint, string name, CancellationToken cancellationToken)
    {
        Task<RespValue> QueryAsync(params string[] words) => nodes.AskSentinelAsync(endpoint, cancellationToken, words);
        var sentinel = new ObservedSentinel(endpoint);
        try
        {
            sentinel = sentinel with { Id = (await QueryAsync("SENTINEL", "MYID")).Text };
            var masters = (await QueryAsync("SENTINEL", "MASTERS")).Items.Select(entry => entry.ToFields());
            var master = masters.FirstOrDefault(fields => fields.GetValueOrDefault("name") == name);
            if (master is null)
                return sentinel;
            return sentinel with
            {
                IsWatching = true,
                Master = SentinelReplies.Endpoint(master),
                MasterFlags = SentinelReplies.Flags(master),
                Quorum = int.TryParse(master.GetValueOrDefault("quorum"), out var quorum) ? quorum : 0,
                Settings = SentinelReplies.Settings(master),
                Sentinels = SentinelReplies.Known(await QueryAsync("SENTINEL", "SENTINELS", name)),
                Replicas = SentinelReplies.Known(await QueryAsync("SENTINEL", "REPLICAS", name)),
                QuorumProblem = await FindQuorumProblemAsync(QueryAsync, name),
            };
        }
        catch (RedisErrorException error)
            when (error.Error.Contains("unknown command", StringComparison.OrdinalIgnoreCase))
        {
            return new ObservedSentinel(endpoint) { Problem = "it is a Redis server, not a Sentinel" };
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return new ObservedSentinel(endpoint)
            {
                Problem = exception.Message,
                IsDenied = SentinelReplies.IsDenied(exception),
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
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return new ObservedServer(endpoint)
            {
                Problem = exception.Message,
                IsDenied = SentinelReplies.IsDenied(exception),
            };
        }
    }

    /// <summary>
    /// The addresses of the further Sentinels that the given Sentinels know, and that haven't answered at any address.
    /// </summary>
    internal static IEnumerable<string> OtherSentinels(IReadOnlyCollection<ObservedSentinel> sentinels)
    {
        var answering = sentinels.Where(sentinel => sentinel.Problem is null);
        var ids = answering.Select(sentinel => sentinel.Id).ToHashSet();
        return sentinels.SelectMany(sentinel => sentinel.Sentinels)
            .Where(known => !ids.Contains(known.Id))
            .Select(known => known.Endpoint);
    }

    /// <summary>The addresses of the master and the replicas that each Sentinel knows, with repetitions.</summary>
    internal static IEnumerable<string> KnownServers(IEnumerable<ObservedSentinel> sentinels) => sentinels
        .Where(sentinel => sentinel.Master.Length > 0)
        .SelectMany(sentinel => sentinel.Replicas.Select(replica => replica.Endpoint).Prepend(sentinel.Master));

    private static async Task<string?> FindQuorumProblemAsync(Func<string[], Task<RespValue>> query, string name)
    {
        try
        {
            await query(["SENTINEL", "CKQUORUM", name]);
            return null;
        }
        catch (RedisErrorException error)
        {
            return error.Error;
        }
    }
}
