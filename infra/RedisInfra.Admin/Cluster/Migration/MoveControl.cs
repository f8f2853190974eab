namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Pauses a move between two MIGRATEs or two atomic migrations, and resumes it.</summary>
public sealed class MoveControl
{
    private readonly Lock _lock = new();
    private TaskCompletionSource? _paused;

    /// <summary>Whether the move is paused.</summary>
    public bool IsPaused
    {
        get
        {
            lock (_lock)
                return _paused is not null;
        }
    }

    /// <summary>Pauses as soon as the running command has finished. Clients can still use the cluster.</summary>
    public void Pause()
    {
        lock (_lock)
            _paused ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    public void Resume()
    {
        lock (_lock)
        {
            _paused?.TrySetResult();
            _paused = null;
        }
    }

    /// <summary>Waits while the move is paused.</summary>
    internal Task WaitAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            return _paused is null ? Task.CompletedTask : _paused.Task.WaitAsync(cancellationToken);
    }
}
