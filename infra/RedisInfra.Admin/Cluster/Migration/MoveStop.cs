namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// The two ways in which a move ends early. Stop: nothing new starts, and open slots are finished if that takes only
/// seconds. Abort: some seconds later, or if there is no progress, running commands are cancelled, too.
/// </summary>
internal sealed class MoveStop : IDisposable
{
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(10);
    private readonly CancellationToken _cancellationToken;
    private readonly CancellationTokenSource _timeout;
    private readonly CancellationTokenSource _stop;
    private readonly CancellationTokenSource _abort;
    private readonly CancellationTokenRegistration _registration;
    private string? _stallReason;

    public MoveStop(TimeProvider time, TimeSpan timeout, CancellationToken cancellationToken)
    {
        _cancellationToken = cancellationToken;
        _timeout = new CancellationTokenSource(timeout, time);
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _timeout.Token);
        _abort = new CancellationTokenSource(System.Threading.Timeout.InfiniteTimeSpan, time);
        _registration = _stop.Token.UnsafeRegister(
            static abort => ((CancellationTokenSource)abort!).CancelAfter(s_grace), _abort);
    }

    public CancellationToken Stop => _stop.Token;

    public CancellationToken Abort => _abort.Token;

    /// <summary>The reason for the end, as a clause.</summary>
    public string Reason
    {
        get
        {
            if (_cancellationToken.IsCancellationRequested)
                return "it was cancelled";
            return _stallReason ?? "it took longer than allowed";
        }
    }

    /// <summary>Ends the move because there is no progress.</summary>
    public void Stall(string reason)
    {
        _stallReason ??= reason;
        _stop.Cancel();
        _abort.Cancel();
    }

    public void Dispose()
    {
        _registration.Dispose();
        _stop.Dispose();
        _timeout.Dispose();
        _abort.Dispose();
    }
}
