namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// The two ways in which a move ends early. Stop: nothing new starts, and open slots are finished if that takes only
/// seconds. Abort: some seconds later, or if there is no progress, running commands are cancelled, too.
/// </summary>
internal sealed class MoveStop : IDisposable
{
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(10);
    private readonly CancellationToken _asked;
    private readonly CancellationTokenSource _whole;
    private readonly CancellationTokenSource _stop;
    private readonly CancellationTokenSource _abort;
    private readonly CancellationTokenRegistration _registration;
    private string? _stalled;

    public MoveStop(TimeProvider time, TimeSpan timeout, CancellationToken asked)
    {
        _asked = asked;
        _whole = new CancellationTokenSource(timeout, time);
        _stop = CancellationTokenSource.CreateLinkedTokenSource(asked, _whole.Token);
        _abort = new CancellationTokenSource(System.Threading.Timeout.InfiniteTimeSpan, time);
        _registration = _stop.Token.UnsafeRegister(
            static abort => ((CancellationTokenSource)abort!).CancelAfter(s_grace), _abort);
    }

    public CancellationToken Stop => _stop.Token;

    public CancellationToken Abort => _abort.Token;

    /// <summary>The reason for the end, as a clause.</summary>
    public string Reason => _asked.IsCancellationRequested ? "it was cancelled"
        : _stalled ?? "it took longer than allowed";

    /// <summary>Ends the move because there is no progress.</summary>
    public void Stall(string reason)
    {
        _stalled ??= reason;
        _stop.Cancel();
        _abort.Cancel();
    }

    public void Dispose()
    {
        _registration.Dispose();
        _stop.Dispose();
        _whole.Dispose();
        _abort.Dispose();
    }
}
