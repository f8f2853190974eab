namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Runs work in parallel, as far as a rule allows it.</summary>
internal static class SideBySide
{
    /// <summary>
    /// Starts items in order when they fit beside the running items. After a failure, no new item starts, and the
    /// running items finish.
    /// </summary>
    /// <exception cref="OperationCanceledException">It was stopped before all items had finished.</exception>
    public static async Task RunAsync<T>(
        IReadOnlyList<T> items, Func<T, IReadOnlyCollection<T>, bool> fits, Func<T, Task> run, CancellationToken stop)
    {
        var waiting = items.ToList();
        var running = new Dictionary<Task, T>();
        Exception? failure = null;
        while (waiting.Count > 0 || running.Count > 0)
        {
            for (var i = 0; i < waiting.Count; i++)
            {
                if (failure is not null || stop.IsCancellationRequested)
                    break;
                if (running.Count > 0 && !fits(waiting[i], running.Values))
                    continue;
                var item = waiting[i];
                waiting.RemoveAt(i);
                i--;
                running[run(item)] = item;
            }
            if (running.Count == 0)
                break;
            var ended = await Task.WhenAny(running.Keys);
            running.Remove(ended);
            try
            {
                await ended;
            }
            catch (Exception exception)
            {
                // A final error takes precedence over an error that observing again may fix.
                if (failure is null || exception is MoveTroubleException { IsFinal: true })
                    failure = exception;
            }
        }
        if (failure is not null)
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(failure);
        stop.ThrowIfCancellationRequested();
    }
}
