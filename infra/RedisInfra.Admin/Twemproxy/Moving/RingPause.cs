using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Pauses writers briefly. This only makes the switch faster: a pause ends by itself, and nothing relies on it.
/// </summary>
internal sealed class RingPause(RingContext context, IReadOnlyList<RingKeyMover> movers) : IAsyncDisposable
{
    private static readonly TimeSpan s_endTimeout = TimeSpan.FromSeconds(2);

    public async Task BeginAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        foreach (var mover in movers)
            mover.IsPaused = true;
        await Task.WhenAll(movers.Select(mover => context.Nodes.ExecuteAsync(
            mover.Server, [RingCommands.Pause(duration)], cancellationToken)));
    }

    public async Task EndAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(movers.Select(mover => context.Nodes.ExecuteAsync(
            mover.Server, [RingCommands.Unpause], cancellationToken)));
        foreach (var mover in movers)
            mover.IsPaused = false;
    }

    public async ValueTask DisposeAsync()
    {
        if (!movers.Any(mover => mover.IsPaused))
            return;
        using var deadline = new CancellationTokenSource(s_endTimeout, context.Nodes.Time);
        try
        {
            await EndAsync(deadline.Token);
        }
        catch (Exception exception) when (exception.IsRequestFailure() || exception is OperationCanceledException)
        {
            // The pause ends by itself.
        }
    }
}
