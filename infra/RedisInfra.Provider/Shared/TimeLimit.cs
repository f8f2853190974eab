namespace RedisInfra.Provider.Shared;

/// <summary>Cancels a whole step when its time is over, even if it makes progress, or when its caller does.</summary>
internal sealed class TimeLimit : IDisposable
{
    private readonly CancellationTokenSource _timer;
    private readonly CancellationTokenSource _timerOrCaller;

    public TimeLimit(TimeSpan timeout, TimeProvider time, CancellationToken cancellationToken)
    {
        _timer = new CancellationTokenSource(timeout, time);
        _timerOrCaller = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _timer.Token);
    }

    public CancellationToken Token => _timerOrCaller.Token;

    public void Dispose()
    {
        _timerOrCaller.Dispose();
        _timer.Dispose();
    }
}
