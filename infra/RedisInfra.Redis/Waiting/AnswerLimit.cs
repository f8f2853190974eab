namespace RedisInfra.Redis.Waiting;

/// <summary>
/// Cancels work when nothing has answered it for a time, or when its caller cancels it. The time doesn't run while the
/// work only waits for its turn, so the size of a deployment can't exceed the limit. It sees the requests that the
/// method which has created it makes through Kubernetes. For all other requests, it is a fixed limit.
/// </summary>
public sealed class AnswerLimit : IDisposable
{
    private static readonly AsyncLocal<AnswerLimit?> s_current = new();

    private readonly AnswerLimit? _outer = s_current.Value;
    private readonly TimeSpan _timeout;
    private readonly CancellationTokenSource _timer;
    private readonly CancellationTokenSource _timerOrCaller;
    private readonly Lock _lock = new();
    private int _queued;
    private int _sent;
    private bool _isDisposed;

    /// <summary>Starts the time.</summary>
    public AnswerLimit(TimeSpan timeout, TimeProvider time, CancellationToken cancellationToken)
    {
        _timeout = timeout;
        _timer = new CancellationTokenSource(timeout, time);
        _timerOrCaller = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _timer.Token);
        s_current.Value = this;
    }

    /// <summary>The innermost limit of the calling method; null if it has none.</summary>
    public static AnswerLimit? Current => s_current.Value;

    /// <summary>The token for the work.</summary>
    public CancellationToken Token => _timerOrCaller.Token;

    /// <summary>Whether the time is over. A cancellation by the caller doesn't count.</summary>
    public bool HasExpired => _timer.IsCancellationRequested;

    private bool OnlyWaits => _queued > 0 && _sent == 0;

    /// <summary>Starts the time again, also of the limits around this one.</summary>
    public void NoteAnswer() => Note(queued: 0, sent: 0, isAnswer: true);

    /// <summary>
    /// Changes the numbers of the requests that wait for their turn, and of those that are under way.
    /// </summary>
    public void CountRequests(int queued, int sent) => Note(queued, sent, isAnswer: false);

    /// <inheritdoc/>
    public void Dispose()
    {
        if (s_current.Value == this)
            s_current.Value = _outer;
        lock (_lock)
            _isDisposed = true;
        _timerOrCaller.Dispose();
        _timer.Dispose();
    }

    private void Note(int queued, int sent, bool isAnswer)
    {
        lock (_lock)
        {
            var hasOnlyWaited = OnlyWaits;
            _queued += queued;
            _sent += sent;
            if (!_isDisposed && (isAnswer || OnlyWaits != hasOnlyWaited))
                _timer.CancelAfter(OnlyWaits ? Timeout.InfiniteTimeSpan : _timeout);
        }

        _outer?.Note(queued, sent, isAnswer);
    }
}

/// <summary>Marks work for which clients wait. Its requests never queue, and don't extend any time limit.</summary>
public static class Urgency
{
    private static readonly AsyncLocal<bool> s_isActive = new();

    /// <summary>Whether the calling method, or one of its callers, has called <see cref="Begin"/>.</summary>
    public static bool IsActive => s_isActive.Value;

    /// <summary>Makes the rest of the calling method urgent, which must be an async method.</summary>
    public static void Begin() => s_isActive.Value = true;
}
