using RedisInfra.Admin.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Copies keys while clients change them, until all changes are copied and no client writes any more.
/// </summary>
internal sealed class RingCopy : IAsyncDisposable
{
    /// <summary>The number of changed keys that can be copied very quickly.</summary>
    private const int MaxKeysInPause = 300;
    private const int MaxLastRounds = 1000;

    /// <summary>After a round shorter than this, more rounds wouldn't leave fewer changed keys.</summary>
    private static readonly TimeSpan s_shortRound = TimeSpan.FromMilliseconds(200);

    /// <summary>The duration of a pause: enough to stop the proxies, but short if this process is killed.</summary>
    private static readonly TimeSpan s_pauseDuration = TimeSpan.FromSeconds(5);
    private readonly RingContext _context;
    private readonly RingLock _ringLock;
    private readonly List<RingKeyMover> _movers;
    private readonly List<KeyTracker> _trackers = [];
    private readonly RingPause _pause;

    public RingCopy(RingContext context, RingLock ringLock)
    {
        _context = context;
        _ringLock = ringLock;
        var shares = context.Change.Shares();
        var sources = shares.Select(share => share.Old).Distinct().Order();
        _movers = [.. sources.Select(source => new RingKeyMover(context, source))];

        // A server that also receives keys isn't paused, because the copies are writes, too.
        var receivers = shares.Select(share => share.Desired).ToHashSet();
        _pause = new RingPause(context, [.. _movers.Where(mover => !receivers.Contains(mover.ServerIndex))]);
    }

    /// <summary>
    /// The timestamp at which the writers' pause began; null before the pause, and between two tries.
    /// </summary>
    public long? WaitingSince { get; private set; }

    /// <summary>Copies all keys while clients continue.</summary>
    public async Task CopyAsync(IMemberConnector connector, CancellationToken cancellationToken)
    {
        foreach (var mover in _movers)
        {
            var connection = await RespConnection.ConnectAsync(new RespConnectionOptions
            {
                Name = mover.Server.Name,
                Host = mover.Server.Host,
                Connect = timeout => connector.ConnectAsync(mover.Server, timeout),
                Tls = _ringLock.Access.Tls,
                User = _ringLock.Access.User,
                Password = _ringLock.Access.Password,
                ConnectTimeout = _ringLock.Access.ConnectTimeout,
                CommandTimeout = RingCommands.ReplyTimeout,
                Time = _ringLock.Time,
                Push = mover.Changed.HandlePush,
            }, cancellationToken);
            _trackers.Add(await KeyTracker.StartAsync(connection, _ringLock.Name, cancellationToken));
        }
        _context.Tally.Step("copying");
        await Task.WhenAll(_movers.Select(mover => mover.CopyAllAsync(cancellationToken)));
        _context.Tally.Step("following changes");
        await SettleAsync(cancellationToken);
    }

    /// <summary>
    /// Pauses writers and copies the last changes. If that takes too long, writers continue, and it is tried again.
    /// </summary>
    public async Task PauseAsync(CancellationToken cancellationToken)
    {
        var time = _context.Nodes.Time;
        var start = time.GetTimestamp();
        while (true)
        {
            WaitingSince = time.GetTimestamp();
            await _pause.BeginAsync(s_pauseDuration, cancellationToken);
            int changedKeys;
            do
            {
                changedKeys = await CopyChangesAsync(cancellationToken);
            }
            while (changedKeys > MaxKeysInPause && time.GetElapsedTime(WaitingSince.Value) < _context.Options.MaxPause);
            if (changedKeys <= MaxKeysInPause)
            {
                // Renew the pause, so that it covers the time for stopping the proxies.
                await _pause.BeginAsync(s_pauseDuration, cancellationToken);
                return;
            }
            await _pause.EndAsync(cancellationToken);
            WaitingSince = null;
            if (time.GetElapsedTime(start) > _context.Options.SettleTimeout)
                throw TooFast();
            await SettleAsync(cancellationToken);
        }
    }

    /// <summary>
    /// Finishes after the old proxies have stopped: their pending commands are discarded, and executed ones are copied.
    /// No one writes from then on.
    /// </summary>
    public async Task FinishAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(_context.Members.Select(member =>
            RingClients.EndOthersAsync(_ringLock, member, _ringLock.Name, cancellationToken)));
        await _pause.EndAsync(cancellationToken);
        await CopyUntilNothingChangesAsync(cancellationToken);
        foreach (var mover in _movers)
            mover.RecheckDoubtfulKeys();
        await CopyUntilNothingChangesAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _pause.DisposeAsync();
        foreach (var tracker in _trackers)
            await tracker.DisposeAsync();
    }

    /// <summary>Copies changed keys until few are left.</summary>
    public async Task SettleAsync(CancellationToken cancellationToken)
    {
        var time = _context.Nodes.Time;
        var start = time.GetTimestamp();
        while (true)
        {
            var round = time.GetTimestamp();
            var keys = await CopyChangesAsync(cancellationToken);
            if (keys <= MaxKeysInPause || time.GetElapsedTime(round) < s_shortRound)
                return;
            if (time.GetElapsedTime(start) > _context.Options.SettleTimeout)
                throw TooFast();
        }
    }

    private async Task CopyUntilNothingChangesAsync(CancellationToken cancellationToken)
    {
        for (var i = 0; await CopyChangesAsync(cancellationToken) > 0; i++)
        {
            if (i == MaxLastRounds)
                throw TooFast();
        }
    }

    /// <summary>Collects all changes until now, and copies them.</summary>
    private async Task<int> CopyChangesAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(_trackers.Select(tracker => tracker.CatchUpAsync(cancellationToken)));
        var counts = await Task.WhenAll(_movers.Select(mover => mover.CopyChangedAsync(cancellationToken)));
        return counts.Sum();
    }

    private static DiagnosticException TooFast() => new(TwemproxyErrors.WritesTooFast.At("the move"));
}
