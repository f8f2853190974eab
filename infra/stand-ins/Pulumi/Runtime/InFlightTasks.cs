namespace Pulumi;

/// <summary>The tasks that a program has started: its body, registrations, outputs, messages.</summary>
internal sealed class InFlightTasks
{
    private readonly Lock _lock = new();
    private readonly List<Exception> _failures = [];
    private TaskCompletionSource _settled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _running;

    public void Add(Task task)
    {
        if (task.IsCompletedSuccessfully)
            return;

        lock (_lock)
        {
            // All tasks had ended before, and the handling of a failure has started new ones.
            if (_running++ == 0 && _settled.Task.IsCompleted)
                _settled = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        _ = task.ContinueWith(
            Complete, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    /// <summary>Waits until no task runs, even after a failure, and returns the failures.</summary>
    public async Task<IReadOnlyList<Exception>> IdleAsync()
    {
        Task settled;
        lock (_lock)
        {
            if (_running == 0)
                return [.. _failures];
            settled = _settled.Task;
        }

        await settled.ConfigureAwait(false);
        lock (_lock)
            return [.. _failures];
    }

    private void Complete(Task task)
    {
        lock (_lock)
        {
            _running--;
            // One exception fails every output that depends on it, but it counts once.
            foreach (var failure in task.Exception?.Flatten().InnerExceptions ?? [])
            {
                if (!_failures.Contains(failure))
                    _failures.Add(failure);
            }

            if (task.IsCanceled && _failures.Count == 0)
                _failures.Add(new TaskCanceledException(task));
            if (_running == 0)
                _settled.TrySetResult();
        }
    }
}
