using System.Collections.Concurrent;
using System.Diagnostics;
using StackExchange.Redis;

namespace RedisInfra.Client;

/// <summary>
/// Writers that write numbered keys all the time, each the next only when the one before was acknowledged. Each
/// write checks the value that it replaces, so a later write can't hide a lost one.
/// </summary>
internal sealed class Application(int keys, TimeSpan pause) : IAsyncDisposable
{
    private const int Writers = 8;
    private const int FirstConnectTimeoutMs = 20_000;
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_readWithin = TimeSpan.FromSeconds(30);
    private readonly CancellationTokenSource _stopping = new();
    private readonly long[] _acknowledged = new long[Writers];
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _errors = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _lost = new();
    private volatile ConnectionMultiplexer? _redis;
    private Task? _writing;
    private Report _report = new();

    public Report Report
    {
        get
        {
            lock (_lock)
                return _report with { Writes = _acknowledged.Sum(), Errors = new(_errors) };
        }
    }

    /// <summary>Connects, and starts to write, or goes on with the new connection.</summary>
    /// <param name="connectionString">The connection string.</param>
    /// <param name="authority">The file with the CA to trust; null for none.</param>
    /// <param name="own">The file with the own certificate and its key; null for none.</param>
    public async Task ConnectAsync(string connectionString, string? authority, string? own)
    {
        var options = ConfigurationOptions.Parse(connectionString);
        options.AbortOnConnectFail = true;
        if (authority is not null)
            options.TrustIssuer(authority);
        if (own is not null)
            options.SetUserPemCertificate(own, own);

        // A new process on a busy machine is slow at its first TLS handshake. Tests measure how long reconnecting
        // takes, so the usual timeout applies again afterwards.
        var usualTimeout = options.ConnectTimeout;
        var old = _redis;
        if (old is null)
            options.ConnectTimeout = FirstConnectTimeoutMs;
        _redis = await ConnectionMultiplexer.ConnectAsync(options);
        options.ConnectTimeout = usualTimeout;

        _writing ??= Task.WhenAll(Enumerable.Range(0, Writers).Select(writer => Task.Run(() => WriteAsync(writer))));
        if (old is not null)
            await old.CloseAsync();
    }

    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        if (_writing is not null)
            await _writing;
        var lost = await Task.WhenAll(Enumerable.Range(0, Writers).Select(FindLostAsync));
        lock (_lock)
            _report = _report with { Lost = [.. _lost, .. lost.SelectMany(some => some)] };
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        if (_writing is not null)
            await _writing;
        if (_redis is not null)
            await _redis.DisposeAsync();
        _stopping.Dispose();
    }

    private string Key(int writer, long number) => $"app:{Environment.ProcessId}:{writer}:{number % keys}";

    private async Task WriteAsync(int writer)
    {
        for (var number = 1L; !_stopping.IsCancellationRequested; number++)
        {
            await Task.Delay(pause);
            var start = Stopwatch.GetTimestamp();
            var failures = 0;
            while (!await TryAsync(writer, number, failures))
            {
                failures++;
                if (_stopping.IsCancellationRequested)
                    return;
            }

            _acknowledged[writer] = number;
            var ms = (long)Stopwatch.GetElapsedTime(start).TotalMilliseconds;
            lock (_lock)
            {
                _report = _report with
                {
                    SlowestMs = Math.Max(_report.SlowestMs, ms),
                    Retried = _report.Retried + (failures == 1 ? 1 : 0),
                    Failed = _report.Failed + (failures > 1 ? 1 : 0),
                };
            }
        }
    }

    private async Task<bool> TryAsync(int writer, long number, int failures)
    {
        var redis = _redis!;
        try
        {
            var old = (long?)await redis.GetDatabase().StringGetSetAsync(Key(writer, number), number);
            // An earlier try may have been done without being acknowledged.
            if (number > keys && old != number - keys && old != number)
                _lost.Enqueue($"{TimeProvider.System.GetUtcNow():T} {Key(writer, number)}: {old}, not {number - keys}");
            return true;
        }
        catch (Exception exception) when (exception is RedisException or TimeoutException or ObjectDisposedException)
        {
            // A command that was under way when the application got another connection isn't Redis' failure.
            if (redis != _redis)
                return await TryAsync(writer, number, failures);
            // The rest of the message is different each time.
            var error = exception.Message.Split(" - ")[0].Split(". ")[0];
            lock (_lock)
                _errors[error] = _errors.GetValueOrDefault(error) + 1;

            await Task.Delay(s_retryPause);
            return false;
        }
    }

    private async Task<List<string>> FindLostAsync(int writer)
    {
        var lost = new List<string>();
        var last = _acknowledged[writer];
        for (var number = Math.Max(1, last - keys + 1); number <= last; number++)
        {
            var value = (long?)await ReadAsync(Key(writer, number));
            // The very last write may have been done without being acknowledged.
            if (value != number && !(value == last + 1 && number == last + 1 - keys))
                lost.Add($"{Key(writer, number)} is {value}, not {number}");
        }

        return lost;
    }

    private async Task<RedisValue> ReadAsync(string key)
    {
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return await _redis!.GetDatabase().StringGetAsync(key);
            }
            catch (Exception exception) when (
                exception is RedisException or TimeoutException && Stopwatch.GetElapsedTime(start) < s_readWithin)
            {
                await Task.Delay(s_retryPause);
            }
        }
    }
}
