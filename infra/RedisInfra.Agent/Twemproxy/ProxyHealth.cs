using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>Uses a proxy as a client would, and reads its metrics.</summary>
internal sealed class ProxyHealth(Pod pod, ProxyProcesses processes, ProxyKills kills)
{
    private const int ProbeKeys = 8;

    private static readonly TimeSpan s_intervalWhileReady = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_intervalWhileFailing = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_probeTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_metricsTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_metricsLifetime = TimeSpan.FromSeconds(1);

    private readonly Pause _pause = new(pod.Time);
    private readonly Lock _metricsLock = new();
    private readonly Silence _silence = new(pod.Time);
    private Task<string>? _metrics;
    private long _metricsReadAt;

    /// <summary>
    /// Why the proxy isn't ready; null if it is ready. A running proxy stays ready if its agent restarts.
    /// </summary>
    public string? Failure { get; private set; } = processes.State.Nutcrackers is [] ? "the proxy starts" : null;

    /// <summary>
    /// How long nutcracker hasn't answered PING; zero while it answers. It answers PING itself, so a failed shard
    /// doesn't count.
    /// </summary>
    public TimeSpan UnreachableFor => _silence.Duration;

    /// <summary>Where the agent reaches a nutcracker directly, without HAProxy.</summary>
    public static DnsEndPoint EndPointOf(ProxyConfiguration wanted, Nutcracker nutcracker, int port) =>
        new(wanted.State.HasFront ? wanted.AddressOf(nutcracker) : $"{IPAddress.Loopback}", port);

    /// <summary>Call it after processes have been started or ended.</summary>
    public void CheckAgain()
    {
        _silence.End();
        _pause.End();
    }

    public async Task WatchAsync()
    {
        while (true)
        {
            await CheckAsync();
            await _pause.WaitAsync(Failure is null ? s_intervalWhileReady : s_intervalWhileFailing);
        }
    }

    /// <summary>However many clients ask for metrics, nutcracker is queried at most once a second.</summary>
    public Task<string> GetMetricsAsync()
    {
        lock (_metricsLock)
        {
            var isOutdated = pod.Time.GetElapsedTime(_metricsReadAt) > s_metricsLifetime;
            if (_metrics is null || (_metrics.IsCompleted && isOutdated))
            {
                _metrics = ReadMetricsAsync();
                _metricsReadAt = pod.Time.GetTimestamp();
            }

            return _metrics;
        }
    }

    private static IPEndPoint EndPointOf(ProxyPool pool) => new(IPAddress.Loopback, pool.Port);

    private async Task CheckAsync()
    {
        var state = processes.State;
        if (state.Nutcrackers is not [.., var current])
            return;
        var login = new Login(null, current.Password);
        var silentPool = await FindSilentPoolAsync(state.Served(), login);
        var failure = silentPool is null
            ? await ReadThroughAsync(state.Served(), login)
            : $"{silentPool.Name} doesn't answer at port {silentPool.Port}";

        // The result says nothing about processes that were started meanwhile.
        if (!ReferenceEquals(state.Nutcrackers, processes.State.Nutcrackers))
            return;
        if (failure != Failure)
            pod.Log.Write(failure is null ? "ready" : "not-ready", failure ?? "a shard answers through the proxy");
        Failure = failure;
        if (silentPool is null)
            _silence.End();
        else
            _silence.Continue(token => PingPatientlyAsync(silentPool, token));
    }

    private async Task<string?> PingPatientlyAsync(ProxyPool pool, CancellationToken cancellationToken)
    {
        await using var stream = await pod.Network.ConnectAsync(EndPointOf(pool), cancellationToken);
        await stream.WriteAsync("*1\r\n$4\r\nPING\r\n"u8.ToArray(), cancellationToken);
        using var reader = new StreamReader(stream);
        return await reader.ReadLineAsync(cancellationToken);
    }

    /// <returns>Null if all pools answer PING.</returns>
    private async Task<ProxyPool?> FindSilentPoolAsync(IReadOnlyList<ProxyPool> pools, Login login)
    {
        foreach (var pool in pools)
        {
            if (await SendAsync(pool, login, "PING") is not [{ IsError: false }])
                return pool;
        }

        return null;
    }

    /// <summary>
    /// Reads keys through the proxy. One shard that answers is enough: all proxies miss the same shards, and without a
    /// ready proxy, one failed shard would stop the whole pool. The keys begin differently, because FNV hashes keys
    /// with one prefix close together.
    /// </summary>
    /// <returns>The failure; null if a shard answers.</returns>
    private async Task<string?> ReadThroughAsync(IReadOnlyList<ProxyPool> pools, Login login)
    {
        RespValue[]? replies = null;
        for (var key = 0; key < ProbeKeys; key++)
        {
            foreach (var pool in pools)
            {
                replies = await SendAsync(pool, login, "GET", $"{key}:redisinfra:probe");
                // These errors come from a shard. The declared rules need not allow this key.
                if (replies is [{ IsError: false } or { ErrorCode: "WRONGTYPE" or "NOPERM" }])
                    return null;
            }
        }

        return $"no shard answers: {replies?[0].Text ?? "the time is over"}";
    }

    /// <returns>The one reply; null if the proxy doesn't answer.</returns>
    private Task<RespValue[]?> SendAsync(ProxyPool pool, Login login, params string[] words) =>
        Requests.TryAsync<RespValue[]>(pod.Time, s_probeTimeout, async deadline =>
        {
            var endPoint = EndPointOf(pool);
            await using var proxy = await pod.Network.ConnectToRedisAsync(endPoint, pool.Name, login, null, deadline);
            return await proxy.ExecuteManyAsync([RespCommand.Create(words)], deadline);
        });

    private async Task<string> ReadMetricsAsync()
    {
        var json = await Requests.TryAsync(pod.Time, s_metricsTimeout, ReadStatisticsAsync);
        return ProxyMetrics.Render(json ?? "") + ProxyMetrics.RenderKills(kills.History.Total);
    }

    private async Task<string?> ReadStatisticsAsync(CancellationToken cancellationToken)
    {
        var wanted = processes.DesiredConfiguration;
        var password = wanted.Access.Passwords[0];
        if (wanted.State.Nutcrackers.FirstOrDefault(nutcracker => nutcracker.Password == password) is not { } current)
            return null;
        return await pod.Network.ExchangeAsync(EndPointOf(wanted, current, wanted.StatsPort), "", cancellationToken);
    }
}
