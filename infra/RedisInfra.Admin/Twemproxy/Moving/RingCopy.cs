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
    private const int QuietKeys = 300;
    private const int MaxLastRounds = 1000;

    /// <summary>The duration below which the next round will be as short.</summary>
    private static readonly TimeSpan s_shortRound = TimeSpan.FromMilliseconds(200);

    /// <summary>The time of a pause: enough to stop the proxies, but short if this process is killed.</summary>
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(5);
    private readonly RingContext _context;
    private readonly RingLock _claim;
    private readonly List<RingKeyMover> _carriers;
    private readonly List<KeyTracker> _trackers = [];
    private readonly RingPause _pause;

    public RingCopy(RingContext context, RingLock claim)
    {
        (_context, _claim) = (context, claim);
        var shares = context.Change.Shares();
        var gives = shares.Select(share => share.Old).Distinct().Order().ToList();
        _carriers = [.. gives.Select(server => new RingKeyMover(context, server))];
        _pause = new RingPause(context, [.. gives.Zip(_carriers)
            .Where(one => shares.All(share => share.Desired != one.First)).Select(one => one.Second)]);
    }

    /// <summary>The start of the writers' pause; null before.</summary>
    public long? WaitingSince { get; private set; }

    /// <summary>Copies all keys while clients continue.</summary>
    public async Task CopyAsync(IMemberConnector reach, CancellationToken cancellationToken)
    {
        foreach (var carrier in _carriers)
        {
            var connection = await RespConnection.ConnectAsync(new RespConnectionOptions
            {
                Name = carrier.Server.Name,
                Host = carrier.Server.Host,
                Connect = token => reach.ConnectAsync(carrier.Server, token),
                Tls = _claim.Access.Tls,
                User = _claim.Access.User,
                Password = _claim.Access.Password,
                ConnectTimeout = _claim.Access.ConnectTimeout,
                CommandTimeout = RingCommands.ReplyTimeout,
                Time = _claim.Time,
                Push = carrier.Changed.Told,
            }, cancellationToken);
            _trackers.Add(await KeyTracker.StartAsync(connection, _claim.Name, cancellationToken));
        }
        _context.Tally.Step("copying");
        await Task.WhenAll(_carriers.Select(carrier => carrier.CopyAllAsync(cancellationToken)));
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
            await _pause.BeginAsync(s_pause, cancellationToken);
            int left;
            do
            {
                left = await RoundAsync(cancellationToken);
            }
            while (left > QuietKeys && time.GetElapsedTime(WaitingSince.Value) < _context.Options.MaxPause);
            if (left <= QuietKeys)
            {
                // Covers the time for stopping the proxies.
                await _pause.BeginAsync(s_pause, cancellationToken);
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
            RingClients.EndOthersAsync(_claim, member, _claim.Name, cancellationToken)));
        await _pause.EndAsync(cancellationToken);
        await RoundsToTheEndAsync(cancellationToken);
        foreach (var carrier in _carriers)
            carrier.LookAtDoubtful();
        await RoundsToTheEndAsync(cancellationToken);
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
            var keys = await RoundAsync(cancellationToken);
            if (keys <= QuietKeys || time.GetElapsedTime(round) < s_shortRound)
                return;
            if (time.GetElapsedTime(start) > _context.Options.SettleTimeout)
                throw TooFast();
        }
    }

    private async Task RoundsToTheEndAsync(CancellationToken cancellationToken)
    {
        for (var i = 0; await RoundAsync(cancellationToken) > 0; i++)
        {
            if (i == MaxLastRounds)
                throw TooFast();
        }
    }

    /// <summary>Collects all changes until now, and copies them.</summary>
    private async Task<int> RoundAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(_trackers.Select(tracker => tracker.CatchUpAsync(cancellationToken)));
        var counts = await Task.WhenAll(_carriers.Select(carrier => carrier.CarryChangedAsync(cancellationToken)));
        return counts.Sum();
    }

    private static DiagnosticException TooFast() => new(TwemproxyErrors.WritesTooFast.At("the move"));
}
