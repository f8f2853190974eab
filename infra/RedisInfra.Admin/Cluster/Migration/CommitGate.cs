namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Allows one commit at a time in the whole cluster: two masters that take slots at the same moment may choose the same
/// epoch (redis #1547, #3442). Waiting callers continue in order, on the call stack of the caller that leaves the gate.
/// </summary>
internal sealed class CommitGate
{
    private readonly Lock _lock = new();
    private readonly Queue<TaskCompletionSource> _waiting = new();
    private bool _isHeld;

    public Task EnterAsync()
    {
        lock (_lock)
        {
            if (!_isHeld)
            {
                _isHeld = true;
                return Task.CompletedTask;
            }
            var turn = new TaskCompletionSource();
            _waiting.Enqueue(turn);
            return turn.Task;
        }
    }

    public void Leave()
    {
        TaskCompletionSource? next;
        lock (_lock)
        {
            if (!_waiting.TryDequeue(out next))
                _isHeld = false;
        }
        next?.SetResult();
    }
}
