using System.Net;
using Microsoft.Extensions.Logging;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace Redis.Tests.Takeover;

/// <summary>StackExchange.Redis, which finds a cluster through a "Service", and writes to it all the time.</summary>
internal sealed class ServiceClient : Tunnel, ILoggerFactory, ILogger, IAsyncDisposable
{
    private const int Keys = 50;
    private static readonly IPEndPoint s_service = new(IPAddress.Loopback, 1);
    private static readonly TimeSpan s_stall = TimeSpan.FromMilliseconds(700);
    private static readonly TimeSpan s_longestHold = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_within = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private volatile TaskCompletionSource _nextRefresh = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile string _lastError = "";
    private volatile int _writesInARow;
    private ConnectionMultiplexer? _redis;
    private Task _writing = Task.CompletedTask;

    /// <summary>The port to which the Service leads a new connection.</summary>
    public required Func<int> ServicePort { get; init; }

    /// <summary>
    /// Whether a new connection to a port is only made at the end of the next topology refresh, whose thread then
    /// stalls. On a busy machine, that happens by chance.
    /// </summary>
    public Func<int, bool> ConnectsDuringRefresh { get; init; } = _ => false;

    public async Task StartAsync()
    {
        var options = new ConfigurationOptions { Tunnel = this, LoggerFactory = this, ConnectTimeout = 20_000 };
        options.EndPoints.Add(s_service);
        _redis = await ConnectionMultiplexer.ConnectAsync(options);
        _writing = Task.Run(() => WriteAsync(_redis.GetDatabase()));
        await WritesAllKeysAsync();
    }

    /// <summary>Waits until it has written each key again, without an error between them.</summary>
    public async Task WritesAllKeysAsync()
    {
        using var deadline = new CancellationTokenSource(s_within);
        var expected = _writesInARow + Keys;
        while (_writesInARow < expected)
        {
            Assert.False(deadline.IsCancellationRequested, $"The client is stuck: {_lastError}");
            await Task.Delay(20);
            expected = Math.Min(expected, _writesInARow + Keys);
        }
    }

    public override async ValueTask<EndPoint?> GetSocketConnectEndpointAsync(
        EndPoint endpoint, CancellationToken cancellationToken)
    {
        if (s_service.Equals(endpoint))
            return new IPEndPoint(IPAddress.Loopback, ServicePort());
        if (endpoint is IPEndPoint member && ConnectsDuringRefresh(member.Port))
            await Task.WhenAny(_nextRefresh.Task, Task.Delay(s_longestHold, cancellationToken));
        return endpoint;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _writing;
        if (_redis is not null)
            await _redis.DisposeAsync();
    }

    /// <summary>The log is the only hook between the new slot map of a refresh and the end of that refresh.</summary>
    void ILogger.Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (!formatter(state, exception).EndsWith("slots covered", StringComparison.Ordinal))
            return;
        var refresh = _nextRefresh;
        _nextRefresh = new(TaskCreationOptions.RunContinuationsAsynchronously);
        refresh.TrySetResult();
        _stop.Token.WaitHandle.WaitOne(s_stall);
    }

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    ILogger ILoggerFactory.CreateLogger(string categoryName) => this;

    void ILoggerFactory.AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    void IDisposable.Dispose() => _stop.Dispose();

    private async Task WriteAsync(IDatabase database)
    {
        for (var number = 0; !_stop.IsCancellationRequested; number++)
        {
            try
            {
                await database.StringSetAsync($"key:{number % Keys}", number);
                _writesInARow++;
            }
            catch (Exception failure) when (failure is RedisException or TimeoutException)
            {
                _lastError = failure.Message;
                _writesInARow = 0;
            }

            await Task.Delay(10);
        }
    }
}
