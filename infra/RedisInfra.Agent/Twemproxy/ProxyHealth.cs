using System.Net;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Twemproxy.Proxies;

namespace RedisInfra.Agent;

/// <summary>Uses a proxy as a client would, and reads its metrics.</summary>
internal sealed class ProxyHealth(ProxyProcesses processes)
{
    private const int Keys = 8;

    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1), s_whileReady = TimeSpan.FromSeconds(5);

    private readonly Pause _pause = new();
    private readonly Lock _metricsLock = new();
    private long? _silentSince;
    private (Task<byte[]> Response, long Time)? _metrics;

    /// <summary>Why the proxy isn't ready; null if it is. It doesn't lose clients because its agent is new.</summary>
    public string? Failure { get; private set; } = processes.State.Nutcrackers is [] ? "the proxy starts" : null;

    /// <summary>nutcracker answers PING itself, so a shard that has failed doesn't count.</summary>
    public TimeSpan SilentFor => _silentSince is { } since ? TimeProvider.System.GetElapsedTime(since) : TimeSpan.Zero;

    /// <summary>Where the agent reaches a nutcracker directly.</summary>
    public static string HostOf(ProxyConfiguration wanted, Nutcracker nutcracker) =>
        wanted.State.HasFront ? wanted.AddressOf(nutcracker) : $"{IPAddress.Loopback}";

    /// <summary>After processes have been started or ended.</summary>
    public void CheckAgain()
    {
        _silentSince = null;
        _pause.End();
    }

    public async Task WatchAsync()
    {
        while (true)
        {
            var state = processes.State;
            if (state.Nutcrackers.LastOrDefault(one => one.RetiredAt is null) is { } current
                && await CheckAsync(state.Served(), new(null, current.Password)) is var (isSilent, failure)
                && ReferenceEquals(state.Nutcrackers, processes.State.Nutcrackers))
            {
                if (failure != Failure)
                    Log.Write(failure is null ? "ready" : "not-ready", failure ?? "a shard answers through the proxy");
                Failure = failure;
                _silentSince = isSilent ? _silentSince ?? TimeProvider.System.GetTimestamp() : null;
            }

            await _pause.WaitAsync(Failure is null ? s_whileReady : s_second);
        }
    }

    /// <summary>However many ask, nutcracker is asked at most once a second.</summary>
    public Task<byte[]> MetricsAsync()
    {
        lock (_metricsLock)
        {
            if (_metrics is not var (response, time)
                || (response.IsCompleted && TimeProvider.System.GetElapsedTime(time) > s_second))
            {
                _metrics = (ReadMetricsAsync(), TimeProvider.System.GetTimestamp());
            }

            return _metrics.Value.Response;
        }
    }

    /// <summary>
    /// One shard that answers is enough: all proxies miss the same shards, and without a ready proxy, one shard would
    /// take the whole pool along. The keys begin differently, because FNV puts keys with one beginning close together.
    /// </summary>
    private static async Task<(bool IsSilent, string? Failure)> CheckAsync(IReadOnlyList<ProxyPool> pools, Login login)
    {
        foreach (var pool in pools)
        {
            if (await AskAsync(pool, login, "PING") is not "")
                return (true, $"{pool.Name} doesn't answer at port {pool.Port}");
        }

        string? error = null;
        foreach (var (key, pool) in Enumerable.Range(0, Keys).SelectMany(key => pools.Select(pool => (key, pool))))
        {
            if ((error = await AskAsync(pool, login, "GET", $"{key}:redisinfra:probe")) is ""
                || error?.StartsWith("WRONGTYPE", StringComparison.Ordinal) is true)
            {
                return (false, null);
            }
        }

        return (false, $"no shard answers: {error ?? "the time is over"}");
    }

    /// <summary>The error; "" for none, null for silence.</summary>
    private static Task<string?> AskAsync(ProxyPool pool, Login login, params string[] words) =>
        Network.OrNullAsync<string>(2 * s_second, async token =>
        {
            await using var proxy = await Network.SignInAsync($"{IPAddress.Loopback}", pool.Port, login, token);
            return await proxy.ExecuteManyAsync([RespCommand.Of(words)], token) is [{ IsError: true } error]
                ? error.Text : "";
        });

    private async Task<byte[]> ReadMetricsAsync()
    {
        var json = await Network.OrNullAsync<string>(3 * s_second, async token =>
        {
            var wanted = processes.Wanted;
            var current = wanted.State.Nutcrackers.FirstOrDefault(one => one.Password == wanted.Access.Passwords[0]);
            return current is null ? null : await Network.ExchangeAsync(
                Network.ConnectAsync(HostOf(wanted, current), wanted.StatsPort, token), "", token);
        });
        return Probes.Response(HttpStatusCode.OK, ProxyMetrics.Of(json ?? ""));
    }
}
