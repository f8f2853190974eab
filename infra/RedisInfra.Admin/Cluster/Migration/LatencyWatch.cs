using System.Collections.Concurrent;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Measures the latency for clients: sends a PING every few milliseconds, over a separate connection, to the source and
/// the destination of a move. Does nothing without a limit.
/// </summary>
internal sealed class LatencyWatch(INodes nodes, MoveTally tally, TimeSpan? limit) : IAsyncDisposable
{
    private static readonly TimeSpan s_pingInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_calmPoll = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_maxRest = TimeSpan.FromSeconds(1);
    private readonly ConcurrentDictionary<string, Probe> _probes = new();
    private readonly CancellationTokenSource _end = new();

    /// <summary>Starts measuring members, if that hasn't started yet.</summary>
    public void Watch(params ReadOnlySpan<Member> members)
    {
        if (limit is null)
            return;
        foreach (var member in members)
        {
            var probe = new Probe(nodes, member);
            if (_probes.TryAdd(member.Name, probe))
                probe.Run(s_pingInterval, _end.Token);
        }
    }

    /// <summary>Adapts the speed after work of this duration between two members, and pauses.</summary>
    public async Task YieldAsync(SlotWindow window, LatencyShare share, TimeSpan took, CancellationToken abort)
    {
        if (limit is not { } maxLatency)
            return;
        share.Seen(Worst(window), maxLatency);
        var rest = share.Rest(took);
        if (rest > TimeSpan.Zero)
            await Task.Delay(rest < s_maxRest ? rest : s_maxRest, nodes.Time, abort);
    }

    /// <summary>
    /// Waits until the latency at the source and the destination is within the limit. This is for work that can't be
    /// slowed down while it runs.
    /// </summary>
    public async Task CalmAsync(SlotWindow window, CancellationToken stop)
    {
        if (limit is not { } maxLatency)
            return;
        Watch(window.From, window.To);
        while (!stop.IsCancellationRequested)
        {
            await Task.Delay(s_calmPoll, nodes.Time, CancellationToken.None);
            var worst = Worst(window);
            if (worst <= maxLatency)
                return;
            tally.WaitReason =
                $"a PING takes {worst.TotalMilliseconds:0.#} ms at {window.From.Name} or {window.To.Name}, "
                + $"and the limit is {maxLatency.TotalMilliseconds:0.#} ms";
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await Task.WhenAll(_probes.Values.Select(probe => probe.Running));
        _end.Dispose();
    }

    /// <summary>The worst latency at the source and the destination since the last call.</summary>
    private TimeSpan Worst(SlotWindow window)
    {
        var from = _probes[window.From.Name].Take();
        var to = _probes[window.To.Name].Take();
        return from > to ? from : to;
    }

    /// <summary>Measures one member.</summary>
    private sealed class Probe(INodes nodes, Member member)
    {
        private readonly Lock _lock = new();
        private TimeSpan _worst;
        private long? _sentAt;

        public Task Running { get; private set; } = Task.CompletedTask;

        public void Run(TimeSpan interval, CancellationToken end) => Running = RunAsync(interval, end);

        public TimeSpan Take()
        {
            lock (_lock)
            {
                var worst = _worst;
                _worst = TimeSpan.Zero;
                // A PING without a reply has taken at least this long.
                var outstanding = _sentAt is { } sent ? nodes.Time.GetElapsedTime(sent) : TimeSpan.Zero;
                return outstanding > worst ? outstanding : worst;
            }
        }

        private async Task RunAsync(TimeSpan interval, CancellationToken end)
        {
            while (!end.IsCancellationRequested)
            {
                try
                {
                    await PingAsync(end);
                    await Task.Delay(interval, nodes.Time, end);
                }
                catch (Exception exception)
                    when (exception.IsRequestFailure() || exception is OperationCanceledException)
                {
                    // An unreachable member is noticed by the move itself, so the probe ignores the failure.
                    lock (_lock)
                        _sentAt = null;
                    if (!end.IsCancellationRequested)
                        await Task.Delay(s_calmPoll, nodes.Time, CancellationToken.None);
                }
            }
        }

        private async Task PingAsync(CancellationToken end)
        {
            var sent = nodes.Time.GetTimestamp();
            lock (_lock)
                _sentAt = sent;
            await nodes.SendAsync(member, [SlotCommands.Ping], new SendOptions(UsesSecondConnection: true), end);
            var took = nodes.Time.GetElapsedTime(sent);
            lock (_lock)
            {
                _sentAt = null;
                if (took > _worst)
                    _worst = took;
            }
        }
    }
}
