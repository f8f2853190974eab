using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Redis.Waiting;

/// <summary>
/// A wait with a deadline, which starts when it is created. Use <see cref="UntilAsync"/> to poll a condition, or call
/// <see cref="PauseAsync"/> at the end of each round of a loop. The Try forms are for callers with their own error.
/// </summary>
/// <remarks>
/// The deadline is only checked before a pause. So a condition is checked at least once, and once more after the last
/// pause. A check is never interrupted, and needs a time limit of its own.
/// </remarks>
/// <param name="description">Completes "waiting for …", for example "cache-0 to become a master".</param>
/// <param name="timeout">The time until the deadline.</param>
/// <param name="interval">The length of a pause.</param>
/// <param name="time">The clock.</param>
public sealed class Wait(string description, TimeSpan timeout, TimeSpan interval, TimeProvider time)
{
    private long _startedAt = time.GetTimestamp();

    /// <summary>The time from the start, or from the last <see cref="Renew"/>, until the deadline.</summary>
    public TimeSpan Timeout { get; set; } = timeout;

    /// <summary>The length of the next pause. A loop may change it to back off.</summary>
    public TimeSpan Interval { get; set; } = interval;

    /// <summary>The time since the start, or since the last <see cref="Renew"/>.</summary>
    public TimeSpan Elapsed => time.GetElapsedTime(_startedAt);

    /// <summary>Whether the deadline has passed.</summary>
    public bool IsExpired => Elapsed >= Timeout;

    /// <summary>Says what was waited for, and for how long.</summary>
    public string TimeoutMessage => $"timed out after {Amounts.Time(Timeout)} waiting for {description}";

    /// <summary>Starts the timeout again. Call it on progress, so that large or slow data doesn't fail.</summary>
    public void Renew() => _startedAt = time.GetTimestamp();

    /// <summary>Pauses for one interval.</summary>
    /// <exception cref="TimeoutException">The deadline has passed.</exception>
    public async Task PauseAsync(CancellationToken cancellationToken)
    {
        if (!await TryPauseAsync(cancellationToken))
            throw new TimeoutException(TimeoutMessage);
    }

    /// <summary>Pauses for one interval. Returns false at once if the deadline has passed.</summary>
    public async Task<bool> TryPauseAsync(CancellationToken cancellationToken)
    {
        if (IsExpired)
            return false;

        await Task.Delay(Interval, time, cancellationToken);
        return true;
    }

    /// <summary>Polls until the condition is true.</summary>
    /// <exception cref="TimeoutException">It is still false at the deadline.</exception>
    public async Task UntilAsync(Func<Task<bool>> condition, CancellationToken cancellationToken)
    {
        while (!await condition())
            await PauseAsync(cancellationToken);
    }

    /// <summary>Polls until the condition is true. Returns false if it is still false at the deadline.</summary>
    public async Task<bool> TryUntilAsync(Func<Task<bool>> condition, CancellationToken cancellationToken)
    {
        while (!await condition())
        {
            if (!await TryPauseAsync(cancellationToken))
                return false;
        }

        return true;
    }

    /// <inheritdoc cref="TryUntilAsync(Func{Task{bool}}, CancellationToken)"/>
    public Task<bool> TryUntilAsync(Func<bool> condition, CancellationToken cancellationToken) =>
        TryUntilAsync(() => Task.FromResult(condition()), cancellationToken);
}
